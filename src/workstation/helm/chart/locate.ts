// Finds the chart that an argument names: a folder, or a stand-in for a repository's chart.
import { NO_STAND_IN_CHART, WEB_SERVER_CHART } from '#lib/kubernetes/messages/phrases.ts';
import { goQuote } from '#lib/go/format.ts';
import { bool, flag } from '#workstation/kubectl/flags.ts';
import type { Flag } from '#workstation/kubectl/flags.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import { baseName, cleanPath } from '#lib/shell/paths.ts';
import { INGRESS_NGINX, STAND_INS, standInNote } from '../charts/repository.ts';
import type { StandIn } from '../charts/repository.ts';
import type { Invocation } from '../command.ts';
import { HelmError, NotSimulatedError, packedChart } from '../errors.ts';
import { isTextInRange } from '../semver.ts';
import { CHART_FILE, filesBelow, textOf } from './chart.ts';

export const LOCATION_FLAGS: readonly Flag[] = [flag('version'), flag('repo'), bool('devel')];
export const REPOSITORY_ACCESS_FLAGS =
  'ca-file cert-file insecure-skip-tls-verify key-file keyring pass-credentials password plain-http username verify';

export interface LocatedChart {
  readonly files: readonly FileText[];
  readonly isStandIn: boolean;
}

function requireRepository({ flags, settings }: Invocation, reference: string): void {
  if (flags.has('repo') || reference.startsWith('oci://')) return;
  if (!reference.includes('/')) throw new HelmError(`non-absolute URLs should be in form of repo_name/path_to_chart, got: ${reference}`);

  const [name] = reference.split('/');
  if (!settings.repositories.some((repository) => repository.name === name)) throw new HelmError(`repo ${name} not found`);
}

/** Says that the chart is a stand-in. A version that it lacks gets its oldest, so that an upgrade to the newest changes something. */
export function findStandIn(invocation: Invocation, reference: string): StandIn {
  const { flags, shell, behavior } = invocation;
  if (/^https?:/.test(reference)) throw packedChart(reference);
  requireRepository(invocation, reference);

  const [name = '', tag] = baseName(reference).split(':');
  const versions = behavior.standInsFor(name);
  const wanted = tag ?? flags.text('version');
  const matching = versions.find(({ version }) => wanted === '' || isTextInRange(version, wanted));
  const standIn = matching ?? versions.at(-1);
  if (!standIn) throw new NotSimulatedError(`${NO_STAND_IN_CHART} for the chart ${reference}. It has nginx, redis and mysql.`);

  shell.hasSimulatorLimit = true;
  shell.printStderr(standInNote(reference));
  if (!STAND_INS.includes(standIn) && standIn.description !== INGRESS_NGINX.description)
    shell.printStderr(`Wheelhouse's ${WEB_SERVER_CHART} that has the name ${name}. It does not run that application.`);
  if (!matching) shell.printStderr(`Wheelhouse's stand-in has no version ${wanted}, so this is its version ${standIn.version}.`);
  return standIn;
}

export function locateChart(invocation: Invocation, reference: string): LocatedChart {
  const { files } = invocation.shell;
  const path = cleanPath(reference);
  if (path.endsWith('.tgz')) throw packedChart(reference);
  if (textOf(files, path) !== undefined) throw new HelmError(`file '${reference}' seems to be a YAML file, but expected a gzipped archive`);

  const below = filesBelow(files, path);
  if (textOf(below, CHART_FILE) !== undefined) {
    invocation.behavior.checkIgnoreFile(below);
    return { files: below, isStandIn: false };
  }

  if (below.length > 0 || path === '.')
    throw new HelmError(`unable to detect chart at ${path}/${CHART_FILE}: open ${path}/${CHART_FILE}: no such file or directory`);
  if (/^[./]/.test(reference)) throw new HelmError(`path ${goQuote(reference)} not found`);
  return { files: findStandIn(invocation, reference).files, isStandIn: true };
}
