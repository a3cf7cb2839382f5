// Translates a container's security context into privileges for the runtime.
import type { Container, Pod } from '../../api/generated/types.ts';
import { capabilitiesOf } from '../../linux/capabilities.ts';
import type { Privileges } from '../../wire/cri.ts';

const EMPTY_CONTEXT: Omit<Privileges, 'user'> = {};
/** The kubelet's seccomp profile directory. */
const SECCOMP = '/var/lib/kubelet/seccomp';

/** Size of each pod's user namespace: the 16-bit UID range. */
const USER_NAMESPACE_SIZE = 65_536;

export function privilegesOf({ metadata, spec }: Pod, { securityContext }: Container): Omit<Privileges, 'user'> {
  const rootOnMachine = spec?.hostUsers === false ? USER_NAMESPACE_SIZE * (1 + Number.parseInt((metadata.uid ?? '0').slice(0, 4), 16)) : 0;
  if (!securityContext && !spec?.securityContext && rootOnMachine === 0) return EMPTY_CONTEXT;
  const { privileged, capabilities, allowPrivilegeEscalation, seccompProfile, appArmorProfile } = {
    ...spec?.securityContext,
    ...securityContext,
  };
  const isLimited = seccompProfile !== undefined && seccompProfile.type !== 'Unconfined' && privileged !== true;
  const sysctls = spec?.securityContext?.sysctls;
  return {
    ...(sysctls && { sysctls }),
    ...(rootOnMachine > 0 && { rootOnMachine }),
    ...((privileged === true || capabilities) && { capabilities: capabilitiesOf({ ...securityContext }) }),
    ...(allowPrivilegeEscalation === false && { noNewPrivileges: true }),
    ...(isLimited && { seccompProfile: seccompProfile.type === 'Localhost' ? `${SECCOMP}/${seccompProfile.localhostProfile}` : '' }),
    ...(appArmorProfile?.type === 'Localhost' && { appArmorProfile: appArmorProfile.localhostProfile ?? '' }),
  };
}
