// Lists what the simulator has assumed about a pod's containers, because it does not run their programs or know all their files.
import { isOfficial, parseImage } from '#lib/catalog/images/reference.ts';
import { pulledImage } from '#lib/catalog/images/registry.ts';
import type { Assumption } from '#lib/kubernetes/assumptions.ts';
import type { Container, Pod } from '#sim/api/generated/types.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { isWithin } from '#sim/linux/files.ts';
import { serverOf } from '#sim/node/process/image-software.ts';
import { hasKnownPorts, unknownProgramOf } from '#sim/node/process/process.ts';
import { documentRoot } from '#sim/node/process/server-responses.ts';
import { filesOf } from '#sim/node/runtime/serving.ts';
import type { ContainerRecord, RuntimeState } from '#sim/node/runtime/state.ts';
import { runtimeId } from '#sim/wire/actors.ts';
import { latestRun } from './latest-run.ts';
import { runningContainers } from './ports.ts';

/** From the assumption that a user would least expect. */
const ORDER: readonly Assumption['kind'][] = [
  'hasTag',
  'imageHasFile',
  'writesFile',
  'writesPages',
  'keepsRunning',
  'passesProbe',
  'succeeds',
];

function programAssumptions({ config, plan, probeAssumedFor }: ContainerRecord): readonly Assumption[] {
  const { assumedServer, guesses, exit, listensFromUs } = plan;
  const { isStandIn } = pulledImage(config.image);
  const assumptions: Assumption[] = [];

  // The code of a built image has a note of its own.
  const isCommandOfStandIn = isStandIn && config.baseImage === undefined && listensFromUs < Infinity;
  const server = assumedServer ?? (isCommandOfStandIn ? guesses?.server?.name : undefined);
  if (server !== undefined) assumptions.push({ kind: 'keepsRunning', program: server });
  if (probeAssumedFor !== undefined) assumptions.push({ kind: 'passesProbe', program: probeAssumedFor });

  // A stand-in has a label of its own.
  const isFinishedTask = config.isTask && exit?.exitCode === 0 && !isStandIn;
  if (isFinishedTask && guesses?.server) assumptions.push({ kind: 'succeeds', program: guesses.server.name });
  return assumptions;
}

/** How most databases answer an HTTP request is not known, so their probes pass. */
function httpProbeAssumptions({ readinessProbe, livenessProbe, startupProbe, image = '' }: Container): readonly Assumption[] {
  const hasHttpProbe = [readinessProbe, livenessProbe, startupProbe].some((probe) => probe?.httpGet);
  const { httpPorts, closesOnHttp } = hasHttpProbe ? serverOf(pulledImage(image)) : {};
  return httpPorts?.length === 0 && !closesOnHttp ? [{ kind: 'passesProbe', program: image }] : [];
}

/** The catalogue lists the variants of the official images, but lets an unusual one be pulled. */
function tagAssumptions({ config: { image, baseImage } }: ContainerRecord): readonly Assumption[] {
  const reference = parseImage(image);
  if (typeof reference === 'string' || reference.tag === '' || baseImage !== undefined) return [];

  const { repository, tags } = pulledImage(image);
  return isOfficial(repository) && !tags.test(reference.tag) ? [{ kind: 'hasTag', image }] : [];
}

function fileAssumptions({ volumes }: RuntimeState, { container, config }: ContainerRecord): readonly Assumption[] {
  const places = [{ volume: container.id, subPath: '' }, ...config.mounts];
  return places.flatMap(({ volume, subPath }) =>
    (volumes.get(volume) ?? []).flatMap(({ path, assumption }) => (assumption && isWithin(path, subPath) ? assumption : [])),
  );
}

function pageAssumptions(runtime: RuntimeState, record: ContainerRecord): readonly Assumption[] {
  const { config, plan } = record;
  const root = documentRoot({ root: plan.root, image: pulledImage(config.image) });
  if (root === undefined || plan.listensFromUs === Infinity) return [];

  const files = filesOf(runtime, record);
  return config.mounts.flatMap(({ containerPath: path }): readonly Assumption[] => {
    const mayBeServed = plan.site !== undefined || isWithin(root, path) || isWithin(path, root);
    const writer = mayBeServed ? files.unknownWriterOf(path, Infinity) : undefined;
    return writer && writer.program !== config.image ? [{ kind: 'writesPages', program: writer.program, path }] : [];
  });
}

/** Lists a pod's assumptions, the one to tell first. */
export function assumptionsIn(kernel: Kernel, pod: Pod): readonly Assumption[] {
  const { nodeName = '', containers = [], initContainers = [] } = pod.spec ?? {};
  const runtime = kernel.stateOf(runtimeId(nodeName)) as RuntimeState | undefined;
  if (!runtime) return [];

  return [...containers, ...initContainers]
    .flatMap(({ name }) => latestRun(kernel, pod, name) ?? [])
    .flatMap((run) => [
      ...tagAssumptions(run),
      ...programAssumptions(run),
      ...fileAssumptions(runtime, run),
      ...pageAssumptions(runtime, run),
    ])
    .concat(containers.flatMap(httpProbeAssumptions))
    .sort((a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind));
}

/** Whether a container's script has used an output or a file whose content is not known, so that its fate is not known either. */
export function usesUnknownInput(kernel: Kernel, pod: Pod, container: string): boolean {
  return latestRun(kernel, pod, container)?.plan.guesses?.input !== undefined;
}

/** Whether a container has started in an image whose programs are not all known. */
export function mayHaveAnyProgram(kernel: Kernel, pod: Pod, container: string): boolean {
  const run = latestRun(kernel, pod, container);
  if (run?.plan.startError !== '') return false;
  return pulledImage(run.config.image).bringsPrograms === true || run.plan.guesses?.program !== undefined;
}

/** Names a program that a pod runs or has run, and that is not simulated. Undefined in a cluster that makes no assumptions. */
export function unknownProgramIn(kernel: Kernel, pod: Pod): string | undefined {
  const { containers = [], initContainers = [] } = pod.spec ?? {};
  const runs = [...containers, ...initContainers].flatMap(({ name }) => latestRun(kernel, pod, name) ?? []);

  return runs
    .filter(({ config }) => config.expectation !== undefined)
    .map(({ config, plan }) => (plan.isStandInTask ? config.image : unknownProgramOf(config, plan)))
    .find((program) => program !== undefined);
}

/** Whether a pod runs a server that is not simulated, and whose ports are not known. */
export function hasUnknownPorts(kernel: Kernel, pod: Pod): boolean {
  return runningContainers(kernel, pod).some(
    ({ config, plan }) => config.expectation !== undefined && plan.listensFromUs < Infinity && !hasKnownPorts(config, plan),
  );
}

/** Drops an image's registry, path and digest, which would not fit in a caption. */
export const programLabel = (program: string): string => program.replace(/^.*\//, '').replace(/@.*/, '');
