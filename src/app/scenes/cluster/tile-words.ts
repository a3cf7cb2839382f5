// The words on a tile. A small tile has room only for the first few by rank.
import type { TFunction } from 'i18next';
import type { Removal } from '#protocol/board.ts';
import type { ClusterPodDetails, DockerContainer } from '#protocol/cluster.ts';
import type { PodSummary } from '#protocol/index.ts';
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import { nameInKey } from '../board/words.ts';
import { readyContainers } from '../diagram/pods.ts';
import { amountText, drawnResources, requestOf } from './footer.ts';
import { footprintOf } from './measure.ts';
import { levelsOf } from './levels.ts';
import type { ClusterScene } from './scene.ts';
import { type PodTile, type Tile, nameParts } from './tiles.ts';

export type ClusterText = TFunction<['cluster', 'stage']>;

/** The kinds of line from top to bottom, each with its rank. A tile keeps the lines with the lowest ranks. */
const RANKS = { id: 8, count: 0, state: 1, alert: 2, share: 2, reason: 4, wait: 3, fact: 3, note: 6 } as const;

export interface Line {
  readonly role: keyof typeof RANKS;
  readonly text: string;
}

export interface TileWords {
  readonly title: string;
  readonly lines: readonly Line[];
}

type Texts = Partial<Record<Line['role'], string | undefined | false | readonly string[]>>;

function linesOf(texts: Texts): readonly Line[] {
  const roles = Object.keys(RANKS) as Line['role'][];
  return roles.flatMap((role) => [texts[role] || []].flat().map((text) => ({ role, text })));
}

/** Returns the most important lines, in their own order. */
export function firstLines(lines: readonly Line[], count: number): readonly Line[] {
  const kept = new Set(lines.toSorted((a, b) => RANKS[a.role] - RANKS[b.role]).slice(0, Math.max(0, count)));
  return lines.filter((line) => kept.has(line));
}

function stateText({ look, pod, details, ghost }: PodTile, t: ClusterText): string | undefined {
  if (look === 'ghost') return ghost && t(`ghost.reason.${ghost.removal.type}`);
  if (look === 'down') return t(pod.phase === 'Unknown' ? 'pod.lost' : 'pod.dead');
  if (look === 'ready') return undefined;
  if (pod.isEvicted) return 'Evicted';

  if (look !== 'notReady' || pod.status.startsWith('Init:')) return pod.status;
  if (pod.phase === 'Creating' || details?.failingProbe === 'startup') return t('pod.starting');
  return pod.status === 'Running' ? [t('pod.notReady'), readyContainers(pod)].filter(Boolean).join(' ') : pod.status;
}

function removalText(removal: Removal, t: ClusterText): string | undefined {
  if (removal.type === 'preemption') return t('ghost.preemptor', { name: nameInKey(removal.preemptor) });
  if (removal.type === 'pressure') return t(removal.resource === 'memory' ? 'ghost.memoryPressure' : 'ghost.diskPressure');
  if (removal.type !== 'taint') return undefined;
  return removal.taint.startsWith('node.kubernetes.io/') ? t('ghost.nodeLost') : t('ghost.taint', { taint: removal.taint });
}

function successorText({ ghost, pod, look }: PodTile, { pods }: ClusterScene, t: ClusterText): string | undefined {
  if (!ghost) return undefined;
  if (pod.owner === '') return look === 'ghost' ? t('ghost.notReplaced') : undefined;

  const successor = ghost.replacement === undefined ? undefined : [...pods.values()].find(({ uid }) => uid === ghost.replacement);
  if (!successor) return undefined;
  const { title, id = title } = nameParts(successor);
  return successor.name === pod.name ? undefined : t('ghost.successor', { name: id });
}

/** Says why a container's last run ended. A container that has simply done its work needs no such line. */
function endText({ endedRuns }: ClusterPodDetails, { phase }: PodSummary, t: ClusterText): string | undefined {
  const isClean = endedRuns?.reason === 'exited' && endedRuns.exitCode === 0;
  if (!endedRuns || isClean || phase === 'Succeeded' || phase === 'Terminating') return undefined;
  return `✕ ${t(`pod.ended.${endedRuns.reason}`, { code: endedRuns.exitCode })}`;
}

function layerFacts(tile: PodTile, scene: ClusterScene, t: ClusterText): readonly string[] {
  const { pod, details, look } = tile;
  const hasLevels = levelsOf(tile, scene).length > 0 && footprintOf(scene).levels > 0;
  const { layers, bands } = scene;
  const requests = drawnResources(scene).flatMap((resource) =>
    requestOf(pod, resource) > 0 ? amountText(resource, requestOf(pod, resource)) : [],
  );
  const wanted = (details?.nodeSelector ?? []).map((label) => t('pod.nodeSelector', { label }));
  const labels = details?.labels.length === 0 && wanted.length === 0 ? [t('pod.noLabels')] : [...wanted, ...(details?.labels ?? [])];

  return [
    ...(layers.has('namespaces') && bands.length === 0 ? [t('machine.namespace', { name: pod.namespace })] : []),
    ...(layers.has('requests') && !hasLevels ? [requests.join(' · ') || t('pod.noRequests')] : []),
    ...(layers.has('requests') && pod.priority !== undefined ? [t('stage:pod.priority', { priority: pod.priority })] : []),
    ...(layers.has('addresses') && pod.ip !== '' ? [pod.ip] : []),
    ...(layers.has('labels') && look !== 'ghost' ? labels : []),
  ];
}

function podNotes({ pod, details }: PodTile, scene: ClusterScene, t: ClusterText): readonly string[] {
  const served = scene.routers.find(({ controllerPods }) => controllerPods.includes(pod.key));
  const hasTaints = scene.machines.some(({ node }) => node?.taints.some((taint) => taint.startsWith(pod.tolerates ?? ' ')));
  return [
    details?.emptyDirFiles !== undefined && t('pod.emptyDir', { files: details.emptyDirFiles.join(', ') }),
    served !== undefined && t(served.kind === 'Ingress' ? 'pod.proxy' : 'pod.gatewayProxy'),
    hasTaints && t('stage:pod.tolerates', { taint: pod.tolerates }),
    details?.isIsolated === true && t('pod.isolated'),
  ].filter((note) => note !== false);
}

/** Says that a pod which is on a node cannot start, because one of its disks is not mounted there yet. */
function diskWaitText({ pod }: PodTile, { disks, pods }: ClusterScene, t: ClusterText): string | undefined {
  const disk = pod.phase === 'Creating' && disks.find(({ users }) => users.some((user) => user.pod === pod.key && !user.isMounted));
  if (!disk) return undefined;

  const isForOneNode = disk.claim?.accessModes.every((mode) => mode === 'ReadWriteOnce') === true;
  const holders = disk.users.filter(({ isMounted }) => isMounted).flatMap((user) => pods.get(user.pod)?.node ?? []);
  const node = isForOneNode ? holders.find((holder) => holder !== pod.node) : undefined;
  return node === undefined ? t('pod.waitsForDisk') : t('pod.diskHeld', { node });
}

/** Says how many of the user's repeated requests a pod got, if it is among those that could have got them. */
function shareText({ pod, look }: PodTile, { request, services }: ClusterScene, t: ClusterText): string | undefined {
  const { shares } = request ?? {};
  if (!shares || look === 'ghost') return undefined;

  const passed = services.find(({ key }) => request?.route.some((stop) => stop.type === 'service' && stop.key === key));
  const count = shares[pod.key] ?? (passed?.endpoints.some(({ id }) => id === pod.key) ? 0 : undefined);
  return count === undefined ? undefined : t('pod.requests', { count });
}

function podWords(tile: PodTile, scene: ClusterScene, showsCauses: boolean, t: ClusterText): TileWords {
  const { pod, details, ghost, look } = tile;
  const isOwnerless = pod.owner === '' && (scene.workloads.length > 0 || details?.isOrphan === true);
  const { title, id = isOwnerless ? t('pod.noOwner') : 'Pod' } = nameParts(pod);
  const isStored = scene.pods.get(pod.key)?.uid === pod.uid;
  const isDead = look === 'down' || look === 'ghost';

  const restarts = pod.restarts > 0 && !isDead ? t('pod.restarts', { count: pod.restarts }) : undefined;
  // Without a kubelet to confirm its end, a StatefulSet's pod keeps its name, and so cannot be replaced.
  const isStuck = look === 'ghost' && isStored && ghost?.replacement === undefined;
  // A pod that waits for its disk is not starting, and a small card has only one line to say so.
  const diskWait = showsCauses && !isDead ? diskWaitText(tile, scene, t) : undefined;
  const state = isStuck ? t('ghost.stuck') : (diskWait ?? stateText(tile, t));
  const probe = look === 'notReady' && details?.failingProbe === 'readiness' && t('pod.failsReadiness');
  const removal = (look === 'terminating' || isStuck) && ghost ? t(`ghost.reason.${ghost.removal.type}`) : undefined;
  const reasons = [removal, showsCauses && ghost && removalText(ghost.removal, t), showsCauses && probe, state && restarts];
  const believed = isDead && isStored && !isStuck ? t('pod.believed', { status: pod.status }) : undefined;

  const lines = linesOf({
    id,
    state: state ?? (details?.endedRuns && restarts),
    alert: showsCauses && !isDead && details && endText(details, pod, t),
    reason: [...reasons, successorText(tile, scene, t)].filter((text) => typeof text === 'string'),
    wait: details?.wait && details.wait.untilUs > scene.nowUs && t(`pod.wait.${details.wait.reason}`),
    share: shareText(tile, scene, t) ?? (scene.layers.has('qos') && details?.qosClass),
    fact: layerFacts(tile, scene, t),
    note: [
      ...(tile.isOlder && look === 'ready' ? [t('pod.oldVersion')] : []),
      ...podNotes(tile, scene, t),
      ...(believed ? [believed] : []),
      ...(!state && !details?.endedRuns && restarts ? [restarts] : []),
    ],
  });
  return { title, lines };
}

function containerWords(container: DockerContainer, { layers }: ClusterScene, t: ClusterText): TileWords {
  const { name, state, exitCode = 0, restarts, ip, image } = container;
  const states = {
    running: undefined,
    created: t('pod.starting'),
    restarting: t('pod.restarting'),
    down: t('pod.dead'),
    exited: t('pod.exited', { code: exitCode }),
  };
  const lines = linesOf({
    state: states[state],
    reason: [t('pod.docker'), ...(restarts > 0 ? [t('pod.restarts', { count: restarts })] : [])],
    fact: [...(layers.has('addresses') && ip !== '' ? [ip] : []), ...(layers.has('versions') ? [image] : [])],
  });
  return { title: name, lines };
}

function componentName(actor: string, t: ClusterText): string {
  const kind = kindOf(actor);
  // The full name would be cut in the middle.
  if (kind === 'kube-controller-manager') return t('controllers');

  const isNamed = kind === 'kube-apiserver' || kind === 'kube-scheduler';
  return isNamed ? t(`stage:name.${kind}`) : actor.replace(/^etcd\/(?=etcd)|\/cp-\d$/, '');
}

export function tileWords(tile: Tile, scene: ClusterScene, showsCauses: boolean, t: ClusterText): TileWords {
  switch (tile.type) {
    case 'pod':
      return podWords(tile, scene, showsCauses, t);
    case 'container':
      return containerWords(tile.container, scene, t);
    case 'component': {
      const state = tile.look !== 'ready' && t(tile.look === 'notReady' ? 'stage:etcd.noMajority' : 'pod.stopped');
      return { title: componentName(tile.actor, t), lines: linesOf({ state }) };
    }
    case 'stack': {
      const [pod] = tile.pods;
      const first: PodTile | undefined = pod && tile.workload ? { ...tile, type: 'pod', pod } : undefined;
      const lines = linesOf({
        count: t('pod.count', { number: tile.pods.length }),
        state: first && stateText(first, t),
        fact: first && scene.layers.has('requests') && layerFacts(first, scene, t).slice(0, 1),
      });
      return { title: tile.name || t('pod.others'), lines };
    }
  }
}
