// Accounts for the steps that a sheet gives only in words. Applying a file that the sheet links or shows is a step, and others are listed.
import { baseName } from '#lib/shell/paths.ts';
import { quote } from '#lib/shell/quote.ts';
import type { Command, Unused } from '../sheet.ts';
import { appliesFolder } from './applies.ts';
import { type Draft, type Passage, commandIn, instructionsIn, partsWithin, shortened } from './drafts.ts';
import type { ClassedDraft } from './files.ts';
import { applyCommand, fileOpenedBy, isManifestName, isSameFile, namesIn } from './manifests.ts';
import { APPLIES, APPLIES_TO_CLUSTER, CHANGES_OBJECT, HEDGES, ORDERS_APPLYING } from './phrases.ts';

/** A command that only looks at the cluster, such as `kubectl get pods`. */
const READS = /^(?:kubectl|k) (?:-n \S+ )?(?:get|describe|logs|exec|wait|rollout status) /;

/** The files of other tools, such as `values.yaml`, `kind-config.yaml` or `package.json`. */
const OTHER_TOOL = /(?:^|\/)(?:kustomization|Chart|values[\w.-]*|[\w-]*compose|kind[\w-]*|package)\.\w+$/;
/** "Then apply it" and "再应用该文件" are about the file of an earlier sentence. */
const REFERS_BACK = /\b(?:it|them|files?|manifests?)\b|它|其|文件|清单/i;

const isForKubectl = (path: string): boolean => isManifestName(path) && !OTHER_TOOL.test(path);

/** Whether the parts after a sentence apply a file themselves, or only then show it. */
function isHandledLater(path: string, following: readonly Draft[]): boolean {
  return following.some((part) => {
    if (part.kind === 'file') return isSameFile(part.name, path);

    const text = commandIn(part)?.text ?? '';
    return appliesFolder(text) || (!fileOpenedBy(text) && text.includes(baseName(path)));
  });
}

/** Whether the sheet goes on to look at the result of a change, without a command or a manifest that makes it. */
function isOnlyRead(following: readonly Draft[]): boolean {
  const next = following.find((part) => part.kind !== 'prose' && !(part.kind === 'unused' && part.reason === 'comment'));
  return next?.kind === 'command' && READS.test(next.text);
}

/** `shown` maps the base name of each manifest that the sheet has shown so far to its path. */
function stepsIn(passage: Passage, following: readonly Draft[], shown: ReadonlyMap<string, string>): readonly (Command | Unused)[] {
  const applied = new Set<string>();
  let lastLinked: readonly string[] = [];

  return instructionsIn(passage).flatMap(({ line, text, links = [] }): readonly (Command | Unused)[] => {
    const named = namesIn(text).filter(isManifestName);
    const linked = links.filter(isForKubectl);
    // "Read [web.yaml](web.yaml). Then apply it."
    if (linked.length > 0 || named.length > 0) lastLinked = linked;
    if (HEDGES.test(text)) return [];

    const isAboutLink = lastLinked.length > 0 && (linked.length > 0 || REFERS_BACK.test(text));
    const certain = isAboutLink ? lastLinked : named.flatMap((name) => shown.get(baseName(name)) ?? []);
    if (certain.length > 0 && (ORDERS_APPLYING.test(text) || APPLIES_TO_CLUSTER.test(text))) {
      const due = certain.filter((path) => !applied.has(path) && !isHandledLater(path, following));
      for (const path of due) applied.add(path);
      return due.map((path) => applyCommand(line, quote(path)));
    }

    // applies.ts has an offer for these.
    if (APPLIES.test(text) && named.length > 0) return [];

    const isLeftToReader = (APPLIES_TO_CLUSTER.test(text) || CHANGES_OBJECT.test(text)) && applied.size === 0 && isOnlyRead(following);
    return isLeftToReader && !text.includes('kubectl ')
      ? [{ kind: 'unused', reason: 'taskSentence', line, text: shortened(text), offer: [] }]
      : [];
  });
}

export function withProseSteps(parts: readonly ClassedDraft[]): readonly ClassedDraft[] {
  const shown = new Map<string, string>();

  return parts.flatMap((part, index): readonly ClassedDraft[] => {
    if (part.kind === 'file' && isForKubectl(part.name)) shown.set(baseName(part.name), part.name);
    if (part.kind !== 'prose' || part.aside !== undefined) return [part];
    return [part, ...stepsIn(part, partsWithin(parts, index), shown)];
  });
}
