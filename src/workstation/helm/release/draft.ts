// Renders a chart into a revision that has not been deployed yet.
import type { JsonObject } from '#lib/base/json.ts';
import { toJson } from '#lib/go/template/data.ts';
import type { ValueMap } from '#lib/go/template/data.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import { textOf } from '../chart/chart.ts';
import type { Chart } from '../chart/chart.ts';
import { logLine, surroundingsOf } from '../command.ts';
import type { Invocation } from '../command.ts';
import { HelmError } from '../errors.ts';
import type { ReleaseFacts } from '../render/built-ins.ts';
import type { ClusterFacts } from '../render/cluster.ts';
import { documentsOf, withSource } from '../render/documents.ts';
import type { Document } from '../render/documents.ts';
import { renderChart } from '../render/render.ts';
import { isTextInRange } from '../semver.ts';
import { formatTimestamp } from '../time.ts';
import { HOOK_ANNOTATION, hookOf } from './hooks.ts';
import { storedChart } from './release.ts';
import type { Hook, Release } from './release.ts';
import { gitVersionOf } from '#lib/kubernetes/version.ts';

/** A chart whose dependencies are resolved, and the user's values. */
export interface Order {
  readonly chart: Chart;
  readonly values: ValueMap;
  readonly release: ReleaseFacts;
}

export interface Draft {
  readonly release: Release;
  /** The documents of its manifest, which leaves out the hooks. */
  readonly documents: readonly Document[];
}

export function renderOrder(invocation: Invocation, { chart, values, release }: Order, cluster: ClusterFacts): readonly FileText[] {
  const { kubeVersion } = chart.metadata;
  const gitVersion = gitVersionOf(cluster.kubernetes);
  if (kubeVersion !== undefined && !isTextInRange(gitVersion, kubeVersion))
    throw new HelmError(`chart requires kubeVersion: ${kubeVersion} which is incompatible with Kubernetes ${gitVersion}`);
  return renderChart(chart, values, release, surroundingsOf(invocation, cluster));
}

function hooksOf({ shell }: Invocation, documents: readonly Document[]): readonly Hook[] {
  return documents.flatMap((document) => {
    const hook = hookOf(document);
    if (!hook) shell.printStderr(logLine('INFO', 'skipping unknown hooks', { hookTypes: document.annotations[HOOK_ANNOTATION] ?? '' }));
    return hook ?? [];
  });
}

export function draftOf(invocation: Invocation, { chart, values, release: facts }: Order, rendered: readonly FileText[]): Draft {
  const all = documentsOf(rendered);
  const isHook = ({ annotations }: Document): boolean => annotations[HOOK_ANNOTATION] !== undefined;
  const documents = all.filter((document) => !isHook(document));
  const hooks = hooksOf(invocation, all.filter(isHook));
  const notes = textOf(rendered, `${chart.metadata.name}/templates/NOTES.txt`);
  const now = formatTimestamp(invocation.startUs);

  const release: Release = {
    name: facts.name,
    info: {
      first_deployed: now,
      last_deployed: now,
      description: facts.isUpgrade ? 'Preparing upgrade' : 'Initial install underway',
      status: facts.isUpgrade ? 'pending-upgrade' : 'pending-install',
      ...(notes && { notes }),
    },
    chart: storedChart(chart),
    ...(Object.keys(values).length > 0 && { config: toJson(values) as JsonObject }),
    manifest: documents.map(({ source, text }) => withSource(source, text)).join(''),
    ...(hooks.length > 0 && { hooks }),
    version: facts.revision,
    namespace: facts.namespace,
    apply_method: 'ssa',
  };
  return { release, documents };
}
