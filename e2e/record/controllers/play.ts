// Plays scenarios in real control planes. All scenarios name their nodes alike, and the scheduler sees every node, so a control plane
// plays one scenario at a time. Several control planes run side by side.
import { setTimeout as sleep } from 'node:timers/promises';
import { recordedFlags } from '#testing/parity/controllers/cluster.ts';
import { type Played, playIn } from '#testing/parity/controllers/runner.ts';
import type { Scenario } from '#testing/parity/controllers/scenario.ts';
import { type ControlPlane, type ControlPlaneOptions, type Flags, withControlPlane } from '../../real/control-plane.ts';
import { cleanUp } from './clean-up.ts';
import { serveMetrics } from './metrics-api.ts';
import { RealCluster } from './real-cluster.ts';

/** Scenarios mostly wait, so two cores can serve this many control planes of one configuration. */
const MAX_PLANES = 6;
/** Starting a control plane takes as much processor time as several scenarios, so a small selection gets few of them. */
const SCENARIOS_PER_PLANE = 12;
/** The garbage collector and the quota controller begin a moment after the other controllers. */
const WARM_UP_MS = 3000;

/** Receives each play, or the error that prevented it. */
type OnPlayed = (scenario: Scenario, result: Played | Error) => void;

function planeOptions({ cluster }: Scenario): ControlPlaneOptions {
  const flags = Object.entries(recordedFlags(cluster.kcmFlags));
  const flagsOf = (prefix: string): Flags =>
    Object.fromEntries(flags.filter(([name]) => name.startsWith(prefix)).map(([name, value]) => [name.slice(prefix.length), value]));

  // Each null undoes a default of ControlPlane that the recorded clusters did not have.
  return {
    apiServerFlags: {
      ...flagsOf('apiserver.'),
      'disable-admission-plugins': null,
      // The fake nodes have made-up addresses, to which the API server must never connect. None has an address of this type.
      'kubelet-preferred-address-types': 'ExternalDNS',
    },
    controllerManagerFlags: { ...flagsOf('controller-manager.'), controllers: null },
    schedulerFlags: { 'kube-api-qps': null },
  };
}

/** Takes scenarios from a queue that other control planes share. Stops after an error, which may have left objects behind. */
async function playQueue(plane: ControlPlane, queue: Scenario[], onPlayed: OnPlayed): Promise<void> {
  let cluster: RealCluster | undefined;
  const metrics = queue[0]?.cluster.metricsAPI
    ? await serveMetrics(plane, (request) => cluster?.askMetrics(request) ?? Promise.reject(new Error('no scenario is playing')))
    : undefined;
  await sleep(WARM_UP_MS);

  for (let scenario = queue.shift(); scenario; scenario = queue.shift()) {
    cluster = new RealCluster(plane.adminUrl);
    try {
      await cluster.connect();
      const played = await playIn(cluster, scenario);
      if (queue.length > 0) await cleanUp(cluster, scenario.namespace);
      onPlayed(scenario, played);
    } catch (error) {
      onPlayed(scenario, error instanceof Error ? error : new Error(String(error)));
      break;
    } finally {
      cluster.close();
    }
  }
  metrics?.close();
}

/** Settles when the last control plane in line has started or failed. */
let lastStart: Promise<void> = Promise.resolve();

/** Starting takes far more processor time than playing, so control planes start one after another. */
async function playInNewPlane(options: ControlPlaneOptions, queue: Scenario[], onPlayed: OnPlayed): Promise<void> {
  const previousStart = lastStart;
  let letNextStart: (() => void) | undefined;
  lastStart = new Promise((resolve) => {
    letNextStart = resolve;
  });
  await previousStart;

  try {
    if (queue.length === 0) return;
    await withControlPlane(options, (plane) => {
      letNextStart?.();
      return playQueue(plane, queue, onPlayed);
    });
  } finally {
    letNextStart?.();
  }
}

/** Plays scenarios that need the same flags and APIs. If a control plane does not start, the others take its share. */
async function playGroup(scenarios: readonly Scenario[], onPlayed: OnPlayed): Promise<void> {
  const queue = [...scenarios];
  const work = async (): Promise<void> => {
    while (queue[0]) await playInNewPlane(planeOptions(queue[0]), queue, onPlayed);
  };
  const planes = Math.min(MAX_PLANES, Math.ceil(scenarios.length / SCENARIOS_PER_PLANE));
  const results = await Promise.allSettled(Array.from({ length: planes }, work));

  const failure = results.find((result) => result.status === 'rejected');
  if (failure && queue.length > 0) throw failure.reason;
}

/** Plays each scenario once, in control planes that are started for this call. */
export async function playAll(scenarios: readonly Scenario[], onPlayed: OnPlayed): Promise<void> {
  const groups = new Map<string, Scenario[]>();
  for (const scenario of scenarios) {
    const configuration = [scenario.cluster.metricsAPI, ...scenario.cluster.kcmFlags].join(' ');
    groups.set(configuration, [...(groups.get(configuration) ?? []), scenario]);
  }
  await Promise.all([...groups.values()].map((group) => playGroup(group, onPlayed)));
}
