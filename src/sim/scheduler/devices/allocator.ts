// Allocates devices for a pod's claims on one node, satisfying each request's class and selectors and the constraints between requests
// (models dynamic-resource-allocation/structured).
import type {
  AllocationResult,
  DeviceAllocationConfiguration,
  DeviceClass,
  DeviceSelector,
  DeviceTaint,
  DeviceToleration,
  ResourceResourceClaim,
} from '../../api/generated/types.ts';
import { cel as celModule } from '../../api/lazy-modules.ts';
import { keyOf } from '../../api/meta.ts';
import { constraintsOf, keepsConstraints } from './constraints.ts';
import type { Choice, Constraint, ExactRequest } from './constraints.ts';
import { hasCounters } from './counters.ts';
import type { Counters } from './counters.ts';
import { commonSelector } from './inventory.ts';
import type { PlacedDevice, Pool } from './inventory.ts';
import { AllocationError } from './allocation-error.ts';

/** Stands in for the real allocator's ten-second timeout. */
const MAX_STEPS = 100_000;

export interface AllocatorInput {
  /** Pools available to the node. */
  readonly pools: readonly Pool[];
  /** IDs of allocated devices. */
  readonly allocated: ReadonlySet<string>;
  /** Remaining shared counters. */
  readonly counters: Counters;
  classOf(name: string): DeviceClass | undefined;
}

/** A claim's request, with its alternatives in the order they are tried. */
interface Task {
  readonly claim: ResourceResourceClaim;
  readonly constraints: readonly Constraint[];
  readonly forms: readonly ExactRequest[];
}

function tasksOf(claim: ResourceResourceClaim): readonly Task[] {
  const { devices } = claim.spec;
  const constraints = constraintsOf(devices?.constraints ?? []);
  return (devices?.requests ?? []).map(({ name, exactly, firstAvailable }) => ({
    claim,
    constraints,
    forms: exactly
      ? [{ name, request: exactly, isAdmin: exactly.adminAccess === true }]
      : (firstAvailable ?? []).map((request) => ({ name: `${name}/${request.name}`, request, isAdmin: false })),
  }));
}

class Search {
  private readonly means: AllocatorInput;
  private readonly tasks: readonly Task[];
  private readonly chosen: Choice[] = [];
  private steps = 0;

  constructor(means: AllocatorInput, tasks: readonly Task[]) {
    this.means = means;
    this.tasks = tasks;
  }

  run(): readonly Choice[] | undefined {
    return this.from(0) ? this.chosen : undefined;
  }

  /** Allocates this request and all later ones. */
  private from(at: number): boolean {
    const task = this.tasks[at];
    if (!task) return true;
    return task.forms.some((wanted) => {
      const devices = this.selectable(task.claim, wanted);
      const { allocationMode, count = 1 } = wanted.request;
      if (allocationMode !== 'All') return this.take(at, wanted, devices, 0, count);
      return devices.length > 0 && this.takeAll(at, wanted, devices);
    });
  }

  /** Picks `left` more devices, starting at index `first`. A request's devices are interchangeable, so permutations are skipped. */
  private take(at: number, wanted: ExactRequest, devices: readonly PlacedDevice[], first: number, left: number): boolean {
    if (left === 0) return this.from(at + 1);
    for (let i = first; i + left <= devices.length; i++) {
      const device = devices[i] as PlacedDevice;
      if (!this.add(at, wanted, device)) continue;
      if (this.take(at, wanted, devices, i + 1, left - 1)) return true;
      this.chosen.pop();
    }
    return false;
  }

  private takeAll(at: number, wanted: ExactRequest, devices: readonly PlacedDevice[]): boolean {
    const before = this.chosen.length;
    if (devices.every((device) => this.add(at, wanted, device)) && this.from(at + 1)) return true;
    this.chosen.length = before;
    return false;
  }

  private add(at: number, wanted: ExactRequest, device: PlacedDevice): boolean {
    if (++this.steps > MAX_STEPS) throw new AllocationError('timed out trying to allocate devices', 'UnschedulableAndUnresolvable');
    const { claim, constraints } = this.tasks[at] as Task;
    const isTaken = this.means.allocated.has(device.id) || this.chosen.some((choice) => !choice.wanted.isAdmin && choice.device === device);
    if (isTaken && !wanted.isAdmin) return false;
    if (!wanted.isAdmin && !hasCounters(this.means.counters, this.takenDevices(), device)) return false;
    const choice: Choice = { claim, wanted, device };
    if (!keepsConstraints(constraints, this.chosen, choice)) return false;
    this.chosen.push(choice);
    return true;
  }

  private takenDevices(): readonly PlacedDevice[] {
    return this.chosen.filter(({ wanted }) => !wanted.isAdmin).map(({ device }) => device);
  }

  private selectable(claim: ResourceResourceClaim, { name, request }: ExactRequest): readonly PlacedDevice[] {
    const { deviceClassName, selectors = [], allocationMode, tolerations = [] } = request;
    const deviceClass = this.means.classOf(deviceClassName);
    if (!deviceClass)
      throw new AllocationError(`claim ${keyOf(claim)}, request ${name}: could not retrieve device class ${deviceClassName}`);
    return this.means.pools.flatMap(({ id, devices, isIncomplete }) => {
      if (isIncomplete && allocationMode === 'All')
        throw new AllocationError(
          `claim ${keyOf(claim)}, request ${name}: asks for all devices, but resource pool ${id} is currently being updated`,
        );
      if (isIncomplete) return [];
      return devices.filter(
        (device) =>
          accepts(deviceClass.spec.selectors ?? [], device, `class ${deviceClassName}`) &&
          accepts(selectors, device, `claim ${keyOf(claim)}`) &&
          (device.device.taints ?? []).every((taint) => isTolerated(taint, tolerations)),
      );
    });
  }
}

function accepts(selectors: readonly DeviceSelector[], { driver, device }: PlacedDevice, whose: string): boolean {
  return selectors.every(({ cel }, at) => {
    const outcome = celModule.get().selectsDevice(cel?.expression ?? '', driver, device);
    if (!outcome.ok) throw new AllocationError(`${whose}: selector #${at}: CEL runtime error: ${outcome.message}`);
    return outcome.value === true;
  });
}

function isTolerated({ key, value = '', effect }: DeviceTaint, tolerations: readonly DeviceToleration[]): boolean {
  if (effect === 'None') return true;
  return tolerations.some(
    (each) =>
      (each.effect === undefined || each.effect === effect) &&
      (each.key === undefined || each.key === key) &&
      (each.operator === 'Exists' || (each.value ?? '') === value),
  );
}

/** Returns one allocation per claim, in order; undefined if the node cannot satisfy them. */
export function allocate(claims: readonly ResourceResourceClaim[], means: AllocatorInput): readonly AllocationResult[] | undefined {
  const chosen = new Search(means, claims.flatMap(tasksOf)).run();
  return (
    chosen &&
    claims.map((claim) =>
      resultOf(
        claim,
        chosen.filter((choice) => choice.claim === claim),
        means,
      ),
    )
  );
}

function resultOf(claim: ResourceResourceClaim, choices: readonly Choice[], means: AllocatorInput): AllocationResult {
  const config = configOf(claim, choices, means);
  const nodeSelector = commonSelector(choices.map(({ device }) => device));
  const results = choices.map(({ wanted, device: { driver, pool, device } }) => ({
    request: wanted.name,
    driver,
    pool,
    device: device.name,
    ...(wanted.isAdmin && { adminAccess: true }),
    ...(wanted.request.tolerations && { tolerations: wanted.request.tolerations }),
  }));
  return { devices: { ...(config.length > 0 && { config }), results }, ...(nodeSelector && { nodeSelector }) };
}

/** Builds the configuration passed to drivers: from the classes first, then from the claim. */
function configOf(
  { spec }: ResourceResourceClaim,
  choices: readonly Choice[],
  means: AllocatorInput,
): readonly DeviceAllocationConfiguration[] {
  const served = new Map(choices.map(({ wanted }) => [wanted.name, wanted.request.deviceClassName]));
  const ofClasses = [...served].flatMap(([request, name]) =>
    (means.classOf(name)?.spec.config ?? []).map(({ opaque }) => ({ source: 'FromClass' as const, requests: [request], opaque })),
  );
  const isServed = (request: string): boolean => served.has(request) || [...served.keys()].some((name) => name.startsWith(`${request}/`));
  const ofClaim = (spec.devices?.config ?? [])
    .filter(({ requests = [] }) => requests.length === 0 || requests.some(isServed))
    .map((config) => ({ source: 'FromClaim' as const, ...config }));
  return [...ofClasses, ...ofClaim];
}
