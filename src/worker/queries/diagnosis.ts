// Answers the queries for findings.
import type { Unsimulated } from '#lib/kubernetes/unsimulated.ts';
import type { DiagnosisAnswer, FindingsAnswer } from '#protocol/diagnosis.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { Diagnosis } from '../diagnosis/diagnosis.ts';
import { assumptionsIn } from '../reading/assumptions.ts';
import { ClusterReader } from '../reading/cluster-reader.ts';
import { imageUse, imagesOf } from '../reading/stand-ins.ts';
import { unsimulatedIn } from '../reading/unsimulated.ts';

const diagnose = (kernel: Kernel, isUnderWay: boolean): Diagnosis =>
  new Diagnosis(new ClusterReader(kernel), isUnderWay ? 'underWay' : 'atRest');

export function findingsAnswer(kernel: Kernel, isUnderWay = false): FindingsAnswer {
  return { type: 'findings', findings: diagnose(kernel, isUnderWay).all() };
}

/** Returns the findings of an object at the playhead, and the images of its pods. */
export function diagnosisAnswer(kernel: Kernel, etcdKey: string, isUnderWay = false): DiagnosisAnswer {
  const diagnosis = diagnose(kernel, isUnderWay);
  const object = diagnosis.cluster.get(etcdKey);
  if (!object) return { type: 'diagnosis', findings: [], images: [], unsimulated: [] };

  const pods = diagnosis.cluster.podsOf(object);
  const images = new Set(pods.flatMap(imagesOf));
  // A finding says already what is assumed of such a program.
  const assumed = pods.slice(0, 1).flatMap((pod) => assumptionsIn(kernel, pod).slice(0, 1));
  const isExplained = ({ name }: Unsimulated): boolean => assumed.some((each) => 'program' in each && each.program === name);
  return {
    type: 'diagnosis',
    findings: diagnosis.of(object),
    images: [...images].map((image) => imageUse(kernel, image)),
    unsimulated: unsimulatedIn(kernel, pods).filter((item) => !isExplained(item)),
  };
}
