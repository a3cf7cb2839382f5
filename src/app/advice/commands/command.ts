// Explains a command line's mistake below its real output. A fix is only ever offered, never run.
import { findJoinedSeparator, findMissingSeparator } from '#lib/kubernetes/missing-separator.ts';
import { nearest } from '#lib/base/spelling.ts';
import { lookUpImage } from '#lib/catalog/images/lookup.ts';
import { type NameSource, adviseOnKind, adviseOnNames } from './command-names.ts';
import { type CommandAdvice, adviseOnText } from './command-text.ts';
import { SERVICE_RANGE_COMMAND, explainJargon, refusedClusterIp } from '../remedies.ts';
import { adviceText } from '../texts.ts';

const IMAGE =
  /(?:--image[= ]|\bset image .*?\s[\w*][\w-]*=|\bdocker (?:pull|run(?: -[dit]+| --rm| -[\w-]+[= ]\S+)*) )([\w][\w./:@-]*)(?!\S)/;

function adviseOnImage(typed: string, stderr: string): CommandAdvice | undefined {
  const { 0: match = '', 1: found } = IMAGE.exec(typed) ?? [];
  // Docker runs an image that was built here under any name.
  if (found === undefined || (match.startsWith('docker') && stderr === '')) return undefined;
  const image = lookUpImage(found);
  const meant = 'suggestion' in image ? image.suggestion : undefined;
  if (meant === undefined) return undefined;
  // Running `create` or `run` again would fail, because the object exists by now.
  if (match.startsWith('--image')) return { sentence: adviceText('command.createdImage', { found, meant }) };
  return { sentence: adviceText('misfit.meant', { found, meant }), fixed: typed.replace(match, match.slice(0, -found.length) + meant) };
}

function adviseOnProgram(typed: string, stderr: string): CommandAdvice | undefined {
  const found = /\S+/.exec(typed)?.[0] ?? '';
  const meant = nearest(found, ['kubectl', 'kubeadm', 'kubelet', 'kubectx', 'docker', 'minikube']);
  if (meant === undefined || meant === found || !stderr.includes(found)) return undefined;
  return { sentence: adviceText('misfit.meant', { found, meant }), fixed: typed.replace(found, meant) };
}

/** Picks one of the commands that kubectl suggests. They come in no order of likeness: for `log`, `top` is before `logs`. */
function adviseOnSubcommand(typed: string, stderr: string): CommandAdvice | undefined {
  const [, found = '', listed = ''] = /unknown command "([\w-]+)" for "kubectl"\s+Did you mean this\?\n((?:\t.+\n?)+)/.exec(stderr) ?? [];
  const suggested = listed.match(/\S+/g) ?? [];
  const meant = suggested.find((name) => name.startsWith(found)) ?? nearest(found, suggested);
  if (meant === undefined) return undefined;

  const fixed = typed.replace(new RegExp(String.raw`(?<=\s)${found}(?!\S)`), meant);
  return { sentence: adviceText('misfit.meant', { found, meant }), fixed };
}

function adviseOnSeparator(typed: string, stderr: string): CommandAdvice | undefined {
  const [firstCommand = ''] = typed.split(/[|;&<>`\n]|\$\(/, 1);
  const [program, ...args] = firstCommand.matchAll(/(?:'[^']*'|"[^"]*"|\S)+/g);
  if (program?.[0] !== 'kubectl' && program?.[0] !== 'k') return undefined;

  const words = args.map(([word]) => word);
  const joined = findJoinedSeparator(words, stderr);
  if (joined !== undefined) {
    const sentence = adviceText('command.joinedSeparator', { found: joined });
    return { sentence, fixed: typed.replace(` --${joined}`, () => ` -- ${joined}`) };
  }

  const start = args[findMissingSeparator(words, stderr) ?? -1];
  if (!start) return undefined;
  return {
    sentence: adviceText('command.noSeparator', { found: start[0] }),
    fixed: `${typed.slice(0, start.index)}-- ${typed.slice(start.index)}`,
  };
}

/** The end of a tag that the dot has been joined to, as in `-t shop:1.` */
const JOINED_DOT = /(?<=\w)\.$/;

/** Explains the usage text that Docker prints for a build without its folder, or for a command without its image or container. */
function adviseOnDockerArgument(typed: string, stderr: string): CommandAdvice | undefined {
  const [, command, usage = ''] = /^docker: 'docker ([a-z ]+)' requires \d+ arguments?\n\n(.*)/m.exec(stderr) ?? [];
  if (command === undefined) return undefined;

  if (command.endsWith('build')) {
    const line = typed.trim();
    const isAlone = !/[|;&<>#]/.test(line);
    return { sentence: adviceText('command.noBuildFolder'), ...(isAlone && { fixed: `${line.replace(JOINED_DOT, '')} .` }) };
  }

  // `Usage:  docker logs [OPTIONS] CONTAINER` has `CONTAINER`.
  const required = usage.replaceAll(/\[[^[\]]*\]/g, '').match(/\b[A-Z][A-Z_]+\b/g);
  return required ? { sentence: adviceText('command.noDockerArgument', { found: command, meant: required.join(' ') }) } : undefined;
}

/** Mistakes that the line alone shows. `fix` replaces the match. */
const SLIPS = [
  // `track in (stable,canary)` after `-l`.
  { code: 'unquotedSelector', pattern: /(?<= (?:-l|--selector)[ =]+)[\w./=,-]+ +(?:in|notin) *\([\w., -]*\)/, fix: '"$&"' },
  // The file in `kubectl apply web.yaml`.
  {
    code: 'noFileFlag',
    pattern: /(?<=^\s*(?:kubectl|k) +(?:apply|create|delete|diff|replace) +)[^\s-]\S*\.(?:ya?ml|json)(?!\S)/,
    fix: '-f $&',
  },
  // The API server answers `kubectl scale pod web` with NotFound, as if only the name were wrong.
  { code: 'notScalable', pattern: /(?<=^\s*(?:kubectl|k) +scale +(?:--\S+ +)*)(?:pods?|po|services?|svc)(?=[ /])/ },
] as const;

function adviseOnSlip(typed: string): CommandAdvice | undefined {
  const slip = SLIPS.find(({ pattern }) => pattern.test(typed));
  if (!slip) return undefined;

  const sentence = adviceText(`command.${slip.code}`, { found: slip.pattern.exec(typed)?.[0] });
  return { sentence, ...('fix' in slip && { fixed: typed.replace(slip.pattern, slip.fix) }) };
}

async function withServiceRange(sentence: string, { runReadOnly }: NameSource): Promise<string> {
  const { stdout: range } = await runReadOnly({ args: SERVICE_RANGE_COMMAND, files: [] });
  return range === '' ? sentence : adviceText('command.withServiceRange', { sentence, range });
}

export async function adviseOnCommand(typed: string, stderr: string, source: NameSource): Promise<CommandAdvice | undefined> {
  const advice =
    adviseOnText(typed) ??
    adviseOnProgram(typed, stderr) ??
    adviseOnSeparator(typed, stderr) ??
    adviseOnDockerArgument(typed, stderr) ??
    adviseOnSlip(typed) ??
    (await adviseOnKind(typed, stderr, source)) ??
    (await adviseOnNames(typed, stderr, source));
  if (advice) return advice;
  const sentence = explainJargon(stderr);
  if (sentence === undefined) return adviseOnSubcommand(typed, stderr) ?? adviseOnImage(typed, stderr);
  return { sentence: refusedClusterIp(stderr) === undefined ? sentence : await withServiceRange(sentence, source) };
}
