// Keeps one of the installations that a sheet gives for several operating systems, and sets the others aside as alternatives.
//
//     ### macOS     brew install helm         alternative
//     ### Ubuntu    sudo apt install helm     step
//     ### Fedora    sudo dnf install helm     alternative
import { isClusterCommand } from './command-lines.ts';
import { type Draft, commandIn, commentWords, offered } from './drafts.ts';

type System = 'linux' | 'debian' | 'redHat' | 'arch' | 'macOS' | 'windows';

/** Each system with its names in a text, and the commands that only it has. "macOS or Linux" counts as the first that matches. */
const SYSTEMS: readonly (readonly [System, names: RegExp, commands: RegExp])[] = [
  ['debian', /\b(?:ubuntu|debian)\b/i, /^(?:sudo )?(?:apt|apt-get|dpkg|snap) /],
  ['redHat', /\b(?:centos|fedora|rhel|red ?hat|rocky)\b/i, /^(?:sudo )?(?:yum|dnf|rpm) /],
  ['arch', /\barch linux\b/i, /^(?:sudo )?pacman /],
  ['linux', /\b(?:linux|wsl2?)\b/i, /^(?:curl|wget) .*linux/],
  ['macOS', /\b(?:mac ?os|mac|os ?x|homebrew)\b/i, /^brew |^(?:curl|wget) .*darwin/],
  ['windows', /\b(?:windows|powershell|chocolatey)\b/i, /^(?:choco|winget|scoop|curl\.exe) |^(?:curl|wget) .*windows/],
];
const DISTRIBUTIONS: ReadonlySet<System> = new Set(['debian', 'redHat', 'arch']);
/** A command that installs or downloads something: `sudo apt install helm` or `curl -LO …`. */
const INSTALLS = /^(?:sudo )?(?:brew|choco|winget|scoop|apt|apt-get|dpkg|snap|yum|dnf|rpm|pacman|curl|curl\.exe|wget) /;
/** "Run an Ubuntu pod" is not about the reader's machine. */
const ABOUT_CLUSTER = /\b(?:pods?|containers?|images?|nodes?)\b|容器|镜像|节点/i;
/** The words that a mere label has beside a system's name: "On macOS:" or "Linux 用户". */
const LABEL_WORDS = /\b(?:on|for|in|and|or|users?)\b|用户|系统|在|上|和|或|[\s\p{P}\d]/giu;
const LABEL_LENGTH_MAX = 120;

interface Label {
  readonly system: System;
  /** The text says nothing but the system's name. */
  readonly isBare: boolean;
}

/** A command for one system. `index` is its place among the sheet's parts. */
interface Variant extends Label {
  readonly index: number;
  readonly text: string;
  readonly isStep: boolean;
}

function labelOf(text: string): Label | undefined {
  if (text.length > LABEL_LENGTH_MAX || ABOUT_CLUSTER.test(text)) return undefined;

  const [system] = SYSTEMS.find(([, names]) => names.test(text)) ?? [];
  const rest = SYSTEMS.reduce((words, [, names]) => words.replace(names, ''), text);
  return system && { system, isBare: rest.replaceAll(LABEL_WORDS, '') === '' };
}

function labelOfCommand(command: string): Label | undefined {
  const [system] = SYSTEMS.find(([, , commands]) => commands.test(command)) ?? [];
  const remark = /\s#(.*)$/.exec(command.split('\n', 1).join())?.[1] ?? '';
  return labelOf(remark) ?? (system && { system, isBare: false });
}

/** Splits the commands for particular systems into groups. A cluster command that is meant for all systems ends a group. */
function groupsOf(parts: readonly Draft[]): readonly (readonly Variant[])[] {
  const groups: Variant[][] = [[]];
  let headings: readonly { readonly level: number; readonly label: Label | undefined }[] = [];
  let ofSentence: Label | undefined;
  let ofComment: Label | undefined;

  for (const [index, part] of parts.entries()) {
    if (part.kind === 'heading' || part.kind === 'prose') ofComment = undefined;
    if (part.kind === 'heading') {
      headings = [...headings.filter(({ level }) => level < part.level), { level: part.level, label: labelOf(part.title) }];
      ofSentence = undefined;
    }
    if (part.kind === 'prose') ofSentence = labelOf(part.sentences.at(-1)?.text ?? '');
    if (part.kind === 'unused' && part.reason === 'comment') ofComment = labelOf(commentWords(part.text));

    const command = commandIn(part);
    if (!command) continue;

    const label = ofComment ?? ofSentence ?? headings.findLast((each) => each.label)?.label ?? labelOfCommand(command.text);
    if (label) groups.at(-1)?.push({ ...label, index, text: command.text, isStep: part.kind === 'command' });
    else if (isClusterCommand(command.text)) groups.push([]);
  }
  return groups;
}

/** The terminal is a Linux shell, so the commands for any Linux stay, with those of the first distribution. */
function chosenSystems(steps: readonly Variant[]): readonly (System | undefined)[] {
  const systems = steps.map(({ system }) => system);
  const distribution = systems.find((system) => DISTRIBUTIONS.has(system));
  if (distribution !== undefined || systems.includes('linux')) return ['linux', distribution];
  return [systems.includes('macOS') ? 'macOS' : systems[0]];
}

function alternativesIn(group: readonly Variant[]): readonly Variant[] {
  const steps = group.filter(({ isStep }) => isStep);
  const chosen = chosenSystems(steps);
  const isInstallation = group.some(({ text }) => INSTALLS.test(text));
  const others = steps.filter(({ system, isBare }) => !chosen.includes(system) && (isInstallation || isBare));

  // The text after the last system's commands often goes on for all, as with `kubectl version`, without a heading of its own.
  const hasClusterStep = steps.some(({ system, text }) => chosen.includes(system) && isClusterCommand(text));
  const lastOwn = group.findLast(({ text }) => !isClusterCommand(text));
  const isForAll = ({ index, system }: Variant): boolean => !hasClusterStep && system === lastOwn?.system && index > lastOwn.index;
  return others.filter((variant) => !isForAll(variant));
}

export function withOneSystem(parts: readonly Draft[]): readonly Draft[] {
  const alternatives = new Set(groupsOf(parts).flatMap((group) => alternativesIn(group).map(({ index }) => index)));
  return parts.map((part, index) => (part.kind === 'command' && alternatives.has(index) ? offered(part, 'alternative') : part));
}
