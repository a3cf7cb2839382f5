// Finds the failures that follow from an earlier step which was not simulated, such as `chmod +x kind` after the download of kind.
import { baseName } from '#lib/shell/paths.ts';
import { isClusterCommand } from './read/command-lines.ts';
import { writtenBy } from './read/manifests.ts';
import type { Command, Step } from './sheet.ts';

/** `curl -LO https://…` or `sudo wget …`, at any place of a line. */
const DOWNLOADS = /(?:^|[\s(|;&])(?:curl|wget)\s/;
/** Captures the first word of an add-on's name: `csi` of `minikube addons enable csi-hostpath-driver`. */
const ENABLED_ADDON = /\b(?:addons|microk8s) enable ([a-z\d]+)/;
/** `chmod: cannot access 'kind': No such file or directory` or `error: the path "a.yaml" does not exist`. */
const MISSING_FILE = /no such file|path \S+ does not exist/i;
/** `namespaces "istio-system" not found` or `the server doesn't have a resource type "volumesnapshots"`. */
const MISSING_OBJECT = /not ?found|no matching resources|have a resource type|no matches for kind/i;

function lacksDownload(download: Step<Command>, step: Step<Command>, error: string): boolean {
  if (!DOWNLOADS.test(download.text) || !MISSING_FILE.test(error)) return false;

  // An archive has files whose names the download does not show.
  if (step.chapter === download.chapter && !isClusterCommand(step.text)) return true;

  const addresses = download.text.match(/https?:\/\/[^\s"']+/g) ?? [];
  const saved = new Set([...addresses, ...writtenBy(download.text)].map(baseName));
  return step.text.split(/[\s=,]+/).some((word) => word !== 'kubectl' && saved.has(baseName(word)));
}

function lacksAddon(enabling: Step<Command>, step: Step<Command>, error: string): boolean {
  // The objects of `volumesnapshots` have its name in the singular.
  const name = ENABLED_ADDON.exec(enabling.text)?.[1]?.replace(/(?<=.{4})s$/, '');
  return name !== undefined && MISSING_OBJECT.test(error) && `${step.text} ${error}`.toLowerCase().includes(name);
}

/** Returns the latest of the skipped steps that would have made what a failed step misses. */
export function findSkippedCause(skipped: readonly Step<Command>[], step: Step<Command>, error: string): Step<Command> | undefined {
  return skipped.findLast((each) => lacksDownload(each, step, error) || lacksAddon(each, step, error));
}
