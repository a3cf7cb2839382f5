// The CEL environment of device selectors (models dynamic-resource-allocation/cel).
import { qualifiedParts } from '../resource-claims.ts';
import type { Environment } from '@marcbachmann/cel-js';
import type { Device, DeviceAttribute } from '../generated/types.ts';
import type { CelCompilation, CelOutcome } from './expression.ts';
import { compileCel } from './expression.ts';
import { celEnvironment, celQuantity } from './library.ts';
import { celVersion } from './semantic-versions.ts';

let cachedEnvironment: Environment | undefined;

function environment(): Environment {
  cachedEnvironment ??= celEnvironment()
    .registerType('kubernetes.DRADevice', {
      fields: {
        driver: 'string',
        allowMultipleAllocations: 'bool',
        attributes: 'map<string, map<string, dyn>>',
        capacity: 'map<string, map<string, kubernetes.Quantity>>',
      },
    })
    .registerVariable('device', 'kubernetes.DRADevice');
  return cachedEnvironment.clone();
}

/** Compiles `spec.selectors[].cel.expression`. */
export function compileDeviceSelector(text: string): CelCompilation {
  const compiled = compileCel(environment(), text);
  if (!compiled.ok) return { ok: false, message: `compilation failed: ${compiled.message}` };
  const { outputType } = compiled.program;
  return outputType === 'bool' || outputType === 'dyn'
    ? compiled
    : { ok: false, message: `must evaluate to bool or the unknown type, not ${outputType}` };
}

type Parts = Map<string, unknown>;

/**
 * Groups values by domain and name. An unknown domain reads as empty instead of failing. `get` is patched on an instance because the CEL
 * library accepts only a plain Map.
 */
function byDomain<T>(parts: Readonly<Record<string, T>> | undefined, driver: string, valueOf: (part: T) => unknown): Map<string, Parts> {
  const domains = new Map<string, Parts>();
  const known = domains.get.bind(domains);
  for (const [key, part] of Object.entries(parts ?? {})) {
    const [domain, name] = qualifiedParts(key, driver);
    domains.set(domain, (known(domain) ?? new Map<string, unknown>()).set(name, valueOf(part)));
  }
  domains.get = (domain) => known(domain) ?? new Map<string, unknown>();
  return domains;
}

function attributeValue({ bool, int, string, version, bools, ints, strings, versions }: DeviceAttribute): unknown {
  if (int !== undefined) return BigInt(int);
  if (version !== undefined) return celVersion(version);
  return bool ?? string ?? bools ?? ints?.map(BigInt) ?? strings ?? versions?.map(celVersion);
}

const programs = new Map<string, CelCompilation>();
const MAX_PROGRAMS = 100;

/** Results cached per device and expression. This is safe because a device is immutable and has one driver. */
const resultCache = new WeakMap<Device, Map<string, CelOutcome>>();

/** Evaluates a selector expression against a device. */
export function selectsDevice(expression: string, driver: string, device: Device): CelOutcome {
  const known = resultCache.get(device) ?? new Map<string, CelOutcome>();
  resultCache.set(device, known);
  const answer = known.get(expression) ?? evaluateSelector(expression, driver, device);
  known.set(expression, answer);
  return answer;
}

function evaluateSelector(expression: string, driver: string, device: Device): CelOutcome {
  const compiled = programs.get(expression) ?? compileDeviceSelector(expression);
  if (programs.size >= MAX_PROGRAMS) programs.clear();
  programs.set(expression, compiled);
  if (!compiled.ok) return compiled;
  return compiled.program.run({
    device: {
      driver,
      // A selector can read this field, but it has no other effect in the simulation.
      allowMultipleAllocations: device.allowMultipleAllocations ?? false,
      attributes: byDomain(device.attributes, driver, attributeValue),
      capacity: byDomain(device.capacity, driver, ({ value }) => celQuantity(value)),
    },
  });
}
