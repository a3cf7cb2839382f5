// The flags and the output that install, upgrade and template share.
import { bool, flag } from '#workstation/kubectl/flags.ts';
import type { Flag } from '#workstation/kubectl/flags.ts';
import type { Task } from '#workstation/kubectl/program.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import { REPOSITORY_ACCESS_FLAGS } from '../chart/locate.ts';
import { CHART_FLAGS } from '../chart/open.ts';
import { logLine } from '../command.ts';
import type { Invocation } from '../command.ts';
import { HelmError } from '../errors.ts';
import { printOutput } from '../output.ts';
import { DEPLOY_FLAGS } from '../release/deploy.ts';
import { definitionFiles } from '../release/definitions.ts';
import { draftOf, renderOrder } from '../release/draft.ts';
import type { Draft, Order } from '../release/draft.ts';
import type { Release } from '../release/release.ts';
import { summaryOf } from '../release/summary.ts';
import { noCluster, withClusterFacts } from '../render/cluster.ts';
import type { ClusterFacts } from '../render/cluster.ts';

export const DRY_RUN: Flag = flag('dry-run', 'string', { bare: 'unset' });

export const RELEASE_FLAGS: readonly Flag[] = [
  ...CHART_FLAGS,
  ...DEPLOY_FLAGS,
  DRY_RUN,
  flag('description'),
  bool('create-namespace'),
  bool('rollback-on-failure'),
  { ...bool('atomic'), deprecated: 'use --rollback-on-failure instead' },
];

export const OTHER_RELEASE_FLAGS = `${REPOSITORY_ACCESS_FLAGS} dependency-update disable-openapi-validation enable-dns force force-replace
  hide-notes hide-secret labels post-renderer post-renderer-args render-subchart-notes server-side set-file set-json set-literal take-ownership`;

export type DryRun = 'none' | 'client' | 'server';

export function dryRunOf({ flags, shell }: Invocation): DryRun {
  const value = flags.text('dry-run');
  if (value === 'unset') shell.printStderr(logLine('WARN', "--dry-run is deprecated and should be replaced with '--dry-run=client'"));
  if (value === '' || value === 'none' || value === 'false') return 'none';
  if (value === 'unset' || value === 'client' || value === 'true') return 'client';
  if (value === 'server') return value;
  throw new HelmError(`invalid dry-run value ("${value}"). Must be "none", "server", or "client"`);
}

/** Renders for the cluster, unless this is a dry run on the client. An install first adds the kinds that the chart defines. */
export function* draftFor(invocation: Invocation, order: Order, dryRun: DryRun): Task<Draft> {
  const { shell, flags, behavior } = invocation;
  if (!order.release.isUpgrade && !flags.on('skip-crds')) {
    if (dryRun === 'none') yield* behavior.installDefinitions(shell, order.chart);
    if (dryRun === 'server' && definitionFiles(order.chart).length > 0)
      shell.printStderr(logLine('WARN', 'This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies.'));
  }

  const render = (cluster: ClusterFacts): readonly FileText[] => renderOrder(invocation, order, cluster);
  return draftOf(invocation, order, dryRun === 'client' ? render(noCluster(shell.kubernetes)) : yield* withClusterFacts(shell, render));
}

export function printRelease(invocation: Invocation, release: Release, dryRun: DryRun): void {
  const isDebug = invocation.flags.on('debug');
  printOutput(invocation, release, () => summaryOf(release, { showsValues: isDebug, showsManifest: isDebug || dryRun !== 'none' }));
}
