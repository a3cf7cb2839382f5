// Selects the findings that the Storage view shows.
import { removedPluginOf } from '#lib/kubernetes/storage-drivers.ts';
import type { Finding } from '#protocol/diagnosis.ts';
import type { StorageProblem } from '#protocol/storage.ts';
import type { Symptom, SymptomCode } from '#protocol/symptoms.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import { keyOf } from '#sim/api/meta.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import type { Diagnosis } from '../../diagnosis/diagnosis.ts';

const OF_STORAGE: ReadonlySet<SymptomCode> = new Set([
  'pluginReplaced',
  'pluginRemoved',
  'volumeNode',
  'volumeZone',
  'volumeInUse',
  'volumeHeld',
  'volumeDetaching',
  'claimNoClass',
  'claimNoVolume',
  'mount',
]);

/** The words of these symptoms would mislead once their cause is known. */
const SHOWN_BY_CAUSE: ReadonlySet<SymptomCode> = new Set(['claimNoVolume', 'volumeNode', 'volumeZone']);

function problemAmong(findings: readonly Finding[], pod?: Pod): StorageProblem | undefined {
  for (const { symptom: root, effects, verdict, cause } of findings) {
    const symptoms: readonly (Symptom | undefined)[] = [root, ...effects.map((effect) => effect.symptom)];
    const symptom = symptoms.find((each) => each && OF_STORAGE.has(each.code));
    if (symptom)
      return { ...symptom, verdict, ...(SHOWN_BY_CAUSE.has(symptom.code) && cause && { cause }), ...(pod && { pod: keyOf(pod) }) };
  }
  return undefined;
}

/** Returns the first storage problem of a row's claim or volume, or else of its pods. */
export function rowProblemOf(diagnosis: Diagnosis, object: ApiObject | undefined, pods: readonly Pod[]): StorageProblem | undefined {
  const own = object && problemAmong(diagnosis.of(object));
  return own ?? pods.map((pod) => problemAmong(diagnosis.failuresOf(pod), pod)).find(Boolean);
}

/** Returns the problem of a pod that names a removed plugin directly, without a claim. */
export function inlineProblemOf(diagnosis: Diagnosis, pod: Pod): StorageProblem | undefined {
  return pod.spec?.volumes?.some(removedPluginOf) ? problemAmong(diagnosis.failuresOf(pod), pod) : undefined;
}
