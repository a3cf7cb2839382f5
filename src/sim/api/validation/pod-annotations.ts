// The annotations that the API server reads on a pod, and their rules.
import type { AppArmorProfile, Container, ObjectMeta, PodSpec, SeccompProfile } from '../generated/types.ts';
import type { Check, Rules } from './engine.ts';
import { relativePath } from './names.ts';
import type { InPod } from './pod-context.ts';
import { allContainers, everyContainer } from './pod-context.ts';
import { absentAs, cases, derived, entries, forbidden, must, provided, reportAt, when } from './rules.ts';

export const mirrorAnnotation = 'kubernetes.io/config.mirror';
export const seccompPodAnnotation = 'seccomp.security.alpha.kubernetes.io/pod';
export const seccompContainerPrefix = 'container.seccomp.security.alpha.kubernetes.io/';
export const appArmorPrefix = 'container.apparmor.security.beta.kubernetes.io/';

const LOCALHOST = 'localhost/';

type Profile = SeccompProfile | AppArmorProfile;

/** How an annotation spells a profile. */
export function spellProfile({ type, localhostProfile = '' }: Profile): string | undefined {
  return type === 'Localhost'
    ? LOCALHOST + localhostProfile
    : type === 'RuntimeDefault'
      ? 'runtime/default'
      : type === 'Unconfined'
        ? 'unconfined'
        : undefined;
}

type OfSpec = Pick<InPod, 'spec'>;

/** The real server writes the key of a seccomp annotation like a field name. */
const seccomp: Check<string> = (text, at) => {
  const path = at.above?.path.child(at.key) ?? at.path;
  const file = text.slice(LOCALHOST.length);
  if (text.startsWith(LOCALHOST)) at.errors.invalidAll(path, file, relativePath(file));
  else if (!['runtime/default', 'docker/default', 'unconfined'].includes(text))
    at.errors.invalid(path, text, 'must be a valid seccomp profile');
};

const appArmor: Rules<string, OfSpec> = [
  derived(
    (_, at) => at.key.slice(appArmorPrefix.length),
    must((name, { context }) => allContainers(context.spec).some((each) => each.name === name), 'container not found'),
  ),
  must(
    (text) => ['', 'runtime/default', 'unconfined'].includes(text) || text.startsWith(LOCALHOST),
    (text) => `invalid AppArmor profile name: ${JSON.stringify(text)}`,
  ),
];

/** A key that ends with a slash stands for all keys with that prefix. */
const rulesByKey: Readonly<Record<string, Rules<string, OfSpec>>> = {
  [mirrorAnnotation]: must((_, { context }) => Boolean(context.spec.nodeName), 'must set spec.nodeName if mirror pod annotation is set'),
  'controller.kubernetes.io/pod-deletion-cost': must((text) => String(Number(text) | 0) === text, 'must be a 32bit integer'),
  [seccompPodAnnotation]: seccomp,
  [seccompContainerPrefix]: seccomp,
  [appArmorPrefix]: appArmor,
};

export const podAnnotations: Rules<Readonly<Record<string, string>>, OfSpec> = Object.entries(rulesByKey).map(([name, rules]) =>
  entries<string, OfSpec, unknown>(provided((at) => (name.endsWith('/') ? at.key.startsWith(name) : at.key === name), rules)),
);

interface Pair {
  readonly profile: Profile;
  readonly annotation: string;
}

/** Compares a profile with the annotation that says the same in the older way. */
function agrees<T extends Container | PodSpec>(
  noun: 'seccomp' | 'apparmor',
  keyOf: (holder: T) => string,
  profileOf: (holder: T, spec: PodSpec) => Profile | undefined,
): Check<T, InPod> {
  const field = noun === 'seccomp' ? 'seccompProfile' : 'appArmorProfile';
  const mismatch = (part: string, what: string): Check<Pair> =>
    reportAt(['securityContext', field, part], forbidden(`${noun} ${what} in annotation and field must match`));
  const compared: Check<Pair> = cases(({ profile, annotation }) => profile.type === 'Localhost' && annotation.startsWith(LOCALHOST), {
    true: when(
      ({ profile, annotation }) => annotation.slice(LOCALHOST.length) !== profile.localhostProfile,
      mismatch('localhostProfile', 'profile'),
    ),
    false: when(({ profile, annotation }) => (spellProfile(profile) ?? annotation) !== annotation, mismatch('type', 'type')),
  });
  return (holder, at) => {
    const profile = profileOf(holder, at.context.spec);
    const text = at.context.metadata.annotations?.[keyOf(holder)];
    const annotation = noun === 'seccomp' && text === 'docker/default' ? 'runtime/default' : text;
    if (profile && annotation !== undefined) compared({ profile, annotation }, at.with<Pair, InPod>(undefined, at.context));
  };
}

const ownSeccomp = ({ securityContext }: Container | PodSpec): Profile | undefined => securityContext?.seccompProfile;

export const profilesAgree: Check<PodSpec, InPod> = provided(
  ({ context }) => context.metadata.annotations,
  agrees<PodSpec>('seccomp', () => seccompPodAnnotation, ownSeccomp),
  everyContainer(agrees<Container>('seccomp', ({ name }) => seccompContainerPrefix + name, ownSeccomp)),
  when(
    ({ os }) => os?.name !== 'windows',
    everyContainer(
      agrees<Container>(
        'apparmor',
        ({ name }) => appArmorPrefix + name,
        ({ securityContext }, spec) => securityContext?.appArmorProfile ?? spec.securityContext?.appArmorProfile,
      ),
    ),
  ),
);

const fixedGroup = (name: string): string | undefined =>
  name.startsWith(appArmorPrefix) ? 'AppArmor annotations' : name === mirrorAnnotation ? 'mirror pod annotation' : undefined;

/** The annotations that no update may touch. */
export const fixedAnnotations: Rules<ObjectMeta> = {
  annotations: absentAs({}, (next, at) => {
    const { old = {} } = at;
    if (next === old) return;
    for (const name in { ...old, ...next }) {
      const group = fixedGroup(name);
      if (group && next[name] !== old[name])
        at.errors.forbidden(at.path.key(name), `may not ${name in old ? 'remove or update' : 'add'} ${group}`);
    }
  }),
};
