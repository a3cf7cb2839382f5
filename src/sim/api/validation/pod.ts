// The rules for whole pods and pod templates.
import type { ObjectMeta, Pod, PodSpec, PodTemplateSpec } from '../generated/types.ts';
import { trimmedImage } from './containers.ts';
import type { Check, Rules } from './engine.ts';
import { asFunction, compile, validate } from './engine.ts';
import type { Errors } from './field.ts';
import { annotations, labels } from './labels.ts';
import { podAnnotations, profilesAgree } from './pod-annotations.ts';
import type { InPod } from './pod-context.ts';
import { emptySpec } from './pod-context.ts';
import { podSpec } from './pod-spec.ts';
import { absentAs, each, first, forbidden, optional, provided, reportAt, when } from './rules.ts';

/** Starts the rules with a fresh context. They see no old object, because updates have rules of their own. */
function inPod(isTemplate: boolean, metadataRules: Rules<ObjectMeta, InPod>, specRules: Rules<PodSpec, InPod>): Check<PodTemplateSpec> {
  const check = compile<PodTemplateSpec, InPod, unknown>({ metadata: metadataRules, spec: absentAs(emptySpec, specRules) });
  return (pod, at) => {
    const { spec = emptySpec, metadata = {} } = pod;
    check(pod, at.with<PodTemplateSpec, InPod>(undefined, { spec, metadata, isTemplate, volumes: new Map(), containerNames: new Set() }));
  };
}

const runnableSpec: Rules<PodSpec, InPod> = [
  podSpec,
  when(({ serviceAccountName }) => !serviceAccountName, {
    volumes: each({
      projected: { sources: each({ serviceAccountToken: forbidden('must not be specified when serviceAccountName is not set') }) },
    }),
  }),
  { containers: each(trimmedImage), initContainers: each(trimmedImage) },
];

export const anyPod = inPod(false, { annotations: podAnnotations }, runnableSpec);

const newPod = inPod(false, { annotations: podAnnotations }, [
  runnableSpec,
  {
    ephemeralContainers: forbidden('cannot be set on create'),
    nodeName: optional(
      provided(({ parent }) => parent.schedulingGates, forbidden('cannot be set until all schedulingGates have been cleared')),
    ),
  },
  profilesAgree,
]);

/** Controllers send the same template object with each write. */
const validTemplates = new WeakSet<PodTemplateSpec>();

export const podTemplate: Check<PodTemplateSpec> = when(
  (template) => !validTemplates.has(template),
  first(
    inPod(true, reportAt('..', { labels, annotations: [annotations, podAnnotations] }), [
      podSpec,
      profilesAgree,
      { ephemeralContainers: forbidden('ephemeral containers not allowed in pod template') },
    ]),
    (template) => validTemplates.add(template),
  ),
);

export function validatePod(pod: Pod, errors: Errors): void {
  validate<PodTemplateSpec>(newPod, pod, errors);
}

export const validatePodTemplateSpec = asFunction<PodTemplateSpec>(absentAs({}, podTemplate));
