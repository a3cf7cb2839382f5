// The words below a pod or a container. fit-words.ts chooses those for which there is room.
import type { TFunction } from 'i18next';
import type { Removal } from '#protocol/board.ts';
import type { ClusterPodDetails, DockerContainer } from '#protocol/cluster.ts';
import type { PodSummary } from '#protocol/index.ts';
import { nameInKey } from '../board/words.ts';
import { shortTag } from '../diagram/names.ts';
import { readyContainers } from '../diagram/pods.ts';
import { copyGroupsIn, copyWords } from './copy-values.ts';
import { type Text, textOf, textsOf } from './fit-words.ts';
import { amountText, drawnResources, requestOf } from './footer.ts';
import { footprintOf } from './measure.ts';
import { levelsOf } from './levels.ts';
import { neighboursIn } from './neighbours.ts';
import type { ClusterScene } from './scene.ts';
import { type PodTile, type Tile, nameParts } from './tiles.ts';

export type ClusterText = TFunction<['cluster', 'stage']>;

function stateText({ look, pod, details, ghost }: PodTile, { unknownNodes }: ClusterScene, t: ClusterText): string | undefined {
  if (look === 'ghost' && unknownNodes.includes(pod.node)) return t('ghost.reason.deleted');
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

function successorText({ ghost, pod, look }: PodTile, { pods, layers }: ClusterScene, t: ClusterText): string | undefined {
  if (!ghost) return undefined;
  if (pod.owner === '') return look === 'ghost' ? t('ghost.notReplaced') : undefined;

  const successor = ghost.replacement === undefined ? undefined : [...pods.values()].find(({ uid }) => uid === ghost.replacement);
  if (!successor || !layers.has('names')) return undefined;

  const { title, id = title } = nameParts(successor);
  return successor.name === pod.name ? undefined : t('ghost.successor', { name: id });
}

/** Says why a container's last run ended. A container that has simply done its work needs no such line. */
function endText({ endedRuns }: ClusterPodDetails, { phase }: PodSummary, t: ClusterText): string | undefined {
  const isClean = endedRuns?.reason === 'exited' && endedRuns.exitCode === 0;
  if (!endedRuns || isClean || phase === 'Succeeded' || phase === 'Terminating') return undefined;

  const reason = t(`pod.ended.${endedRuns.reason}`, { code: endedRuns.exitCode });
  return phase === 'Running' ? t('pod.endedEarlier', { reason }) : `✕ ${reason}`;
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
  // Among the tiers of an application, the note shows where its data is. A slide has no room for it.
  const isDataInPod = details?.keepsDataInPod === true && scene.workloads.length > 1 && scene.backRowPx === undefined;
  const hasTaints = scene.machines.some(({ node }) => node?.taints.some((taint) => taint.startsWith(pod.tolerates ?? ' ')));
  return [
    isDataInPod && t('pod.dataInPod'),
    !isDataInPod && details?.emptyDirFiles !== undefined && t('pod.emptyDir', { files: details.emptyDirFiles.join(', ') }),
    !isDataInPod && details?.ownFiles !== undefined && t('pod.ownFiles', { files: details.ownFiles.join(', ') }),
    served !== undefined && t(served.kind === 'Ingress' ? 'pod.proxy' : 'pod.gatewayProxy'),
    hasTaints && t('stage:pod.tolerates', { taint: pod.tolerates }),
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

/** Says which share of its CPU request a pod uses, where an autoscaler may go by that. */
function loadText({ workload, details, look }: PodTile, { workloads, layers }: ClusterScene, t: ClusterText): string | undefined {
  const { used = 0, request = 0 } = details?.levels?.cpu ?? {};
  const isScaled = workloads.some((each) => each.workload === workload && each.autoscaler);
  const isShown = isScaled && layers.has('cpu-use') && look === 'ready' && request > 0;
  return isShown ? t('pod.load', { percent: Math.round((100 * used) / request) }) : undefined;
}

function visitLoadTexts({ details, look }: PodTile, t: ClusterText): readonly Text[] {
  if (!details?.visitLoad || look !== 'ready') return [];

  const { rate, capacity } = details.visitLoad;
  const forms = [t('pod.visitLoad', { rate, capacity }), `${rate}/${capacity}`];
  return textOf('share', forms, rate > capacity ? { tone: 'bad' } : {});
}

const nameText = (name: string, scene: ClusterScene): readonly Text[] =>
  textOf('name', name, { neighbours: neighboursIn(scene).workloads });

/** Names the containers of a pod that has several, and the folders that they share. */
function containerTexts({ details, look }: PodTile, t: ClusterText): readonly Text[] {
  const { containers, sharedFolders } = (look !== 'ghost' && details) || {};
  return [
    ...textOf('containers', containers?.join(' + ')),
    ...textOf('note', sharedFolders && t('pod.sharedFolders', { names: sharedFolders.join(', ') })),
  ];
}

const tagOf = ({ badge }: Tile): readonly Text[] => textOf('version', badge !== '' && shortTag(badge));

function podWords(tile: PodTile, scene: ClusterScene, showsCauses: boolean, t: ClusterText): readonly Text[] {
  const { pod, details, ghost, look } = tile;
  // A slide with a Service is about traffic, where it does not matter that a client has no owner.
  const isOwnerTold = scene.workloads.length > 0 && (scene.backRowPx === undefined || scene.services.length === 0);
  const isOwnerless = pod.owner === '' && (isOwnerTold || details?.isOrphan === true);
  const { title, id } = nameParts(pod);
  const isStored = scene.pods.get(pod.key)?.uid === pod.uid;
  const isDead = look === 'down' || look === 'ghost';

  const restarts = pod.restarts > 0 && !isDead ? t('pod.restarts', { count: pod.restarts }) : undefined;
  // Without a kubelet to confirm its end, a StatefulSet's pod keeps its name, and so cannot be replaced.
  const isStuck = look === 'ghost' && isStored && ghost?.replacement === undefined;
  // A pod that waits for its disk is not starting, and a small card has only one line to say so.
  const diskWait = showsCauses && !isDead ? diskWaitText(tile, scene, t) : undefined;
  const state = isStuck ? t('ghost.stuck') : (diskWait ?? stateText(tile, scene, t));
  const probe = look === 'notReady' && details?.failingProbe === 'readiness' && t('pod.failsReadiness');
  // “deleted” alone would read as if a terminating pod were gone.
  const isRemovalTold = isStuck || (look === 'terminating' && ghost?.removal.type !== 'deleted');
  const removal = isRemovalTold && ghost ? t(`ghost.reason.${ghost.removal.type}`) : undefined;
  const reasons = [removal, showsCauses && ghost && removalText(ghost.removal, t), showsCauses && probe, state && restarts];
  const believed = isDead && isStored && !isStuck ? t('pod.believed', { status: pod.status }) : undefined;
  // A slide prefers plainer words to smaller ones.
  const isTooLongForSlide = state === 'ImagePullBackOff' && scene.backRowPx !== undefined;

  const copies = copyWords(look === 'ghost' ? [] : copyGroupsIn(scene.shelf.copies, pod.key), scene.backRowPx !== undefined);
  // A restart has made the copies anew, so they come before its count.
  const isRestartState = Boolean(details?.endedRuns) && copies.length === 0;

  const wait = details?.wait && details.wait.untilUs > scene.nowUs ? [t(`pod.wait.${details.wait.reason}`), ''] : undefined;
  return [
    ...nameText(title, scene),
    ...tagOf(tile),
    ...textOf('id', scene.layers.has('names') && id),
    ...textOf('state', isTooLongForSlide ? [state, t('pod.cannotStart')] : (state ?? (isRestartState && restarts))),
    ...textOf('alert', showsCauses && !isDead && details && endText(details, pod, t)),
    ...textsOf('reason', [...reasons, successorText(tile, scene, t)]),
    ...textOf('wait', wait),
    ...textOf('share', shareText(tile, scene, t) ?? (scene.layers.has('qos') && details?.qosClass)),
    ...textOf('share', loadText(tile, scene, t)),
    ...visitLoadTexts(tile, t),
    ...copies,
    ...textsOf('fact', layerFacts(tile, scene, t)),
    ...containerTexts(tile, t),
    ...textsOf('note', [isOwnerless && look !== 'ghost' && t('pod.noOwner'), ...podNotes(tile, scene, t), believed]),
    ...textOf('note', !state && !isRestartState && restarts),
  ];
}

function containerWords(container: DockerContainer, scene: ClusterScene, t: ClusterText): readonly Text[] {
  const { layers } = scene;
  const { name, state, exitCode = 0, ip, image } = container;
  // Docker counts a restart as soon as it has decided on it.
  const restarts = container.restarts - Number(state === 'restarting');
  const states = {
    running: undefined,
    created: t('pod.starting'),
    restarting: t('pod.restarting'),
    down: t('pod.dead'),
    exited: t('pod.exited', { code: exitCode }),
  };
  return [
    ...nameText(name, scene),
    ...textOf('state', states[state]),
    ...textsOf('reason', [restarts > 0 && t('pod.restarts', { count: restarts }), t('pod.docker')]),
    ...textsOf('fact', [layers.has('addresses') && ip, layers.has('versions') && image]),
  ];
}

export function tileWords(tile: Tile, scene: ClusterScene, showsCauses: boolean, t: ClusterText): readonly Text[] {
  switch (tile.type) {
    case 'pod':
      return podWords(tile, scene, showsCauses, t);
    case 'container':
      return containerWords(tile.container, scene, t);
    case 'stack': {
      const [pod] = tile.pods;
      const first: PodTile | undefined = pod && tile.workload ? { ...tile, type: 'pod', pod } : undefined;
      return [
        ...nameText(tile.name || t('pod.others'), scene),
        ...tagOf(tile),
        ...textOf('count', [t('pod.count', { number: tile.pods.length }), String(tile.pods.length)]),
        ...textOf('state', first && stateText(first, scene, t)),
        ...textOf('fact', first && scene.layers.has('requests') && layerFacts(first, scene, t)[0]),
      ];
    }
  }
}

/** Keeps those of a tile's words that are drawn beside its record. */
export const recordWords = (texts: readonly Text[]): readonly Text[] =>
  texts.filter(({ role }) => role === 'name' || role === 'state' || role === 'count');
