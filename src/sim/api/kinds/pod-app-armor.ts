// The deprecated AppArmor annotations of a new pod, which are copied to its containers' fields and earn a warning.
import { change, mapItems } from '../defaults/fill.ts';
import type { AppArmorProfile, Container, Pod } from '../generated/types.ts';
import { metadataPath } from '../validation/metadata.ts';
import { appArmorPrefix } from '../validation/pod-annotations.ts';

interface Annotation {
  readonly key: string;
  readonly container: Container;
  /** Undefined if the text names no valid profile. */
  readonly profile: AppArmorProfile | undefined;
}

const MAX_PROFILE_LENGTH = 4095;

function profileNamed(text: string): AppArmorProfile | undefined {
  const [, name = ''] = /^localhost\/(.*)$/s.exec(text) ?? [];
  if (name !== '' && name === name.trim() && name.length <= MAX_PROFILE_LENGTH) return { type: 'Localhost', localhostProfile: name };
  return text === 'runtime/default' ? { type: 'RuntimeDefault' } : text === 'unconfined' ? { type: 'Unconfined' } : undefined;
}

/** The annotations that no field overrides, and that do not just repeat the pod's own profile. */
function annotationsInEffect({ metadata: { annotations }, spec }: Pod): readonly Annotation[] {
  if (!annotations || !spec || spec.os?.name === 'windows') return [];
  const inherited = spec.securityContext?.appArmorProfile;
  return [...(spec.initContainers ?? []), ...(spec.containers ?? [])].flatMap((container) => {
    const key = appArmorPrefix + container.name;
    const text = annotations[key];
    if (text === undefined || container.securityContext?.appArmorProfile) return [];
    const profile = profileNamed(text);
    const isRepeated = profile && profile.type === inherited?.type && profile.localhostProfile === inherited.localhostProfile;
    return isRepeated ? [] : [{ key, container, profile }];
  });
}

export const appArmorWarnings = (pod: Pod): readonly string[] =>
  annotationsInEffect(pod).map(({ key }) =>
    metadataPath.child('annotations').key(key).warning('deprecated since v1.30; use the "appArmorProfile" field instead'),
  );

/** Returns the same pod if no annotation sets a field. */
export function withAppArmorFields(pod: Pod): Pod {
  const found = annotationsInEffect(pod);
  if (found.length === 0) return pod;
  const confine = (containers: readonly Container[]): readonly Container[] =>
    mapItems(containers, (each) => {
      const appArmorProfile = found.find(({ container }) => container === each)?.profile;
      return appArmorProfile ? { ...each, securityContext: { ...each.securityContext, appArmorProfile } } : each;
    });
  return change(pod, 'spec', (spec) => change(change(spec, 'initContainers', confine), 'containers', confine));
}
