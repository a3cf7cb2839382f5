// Tells the API groups of add-ons and operators from those of Kubernetes itself.
import { editDistance } from '#lib/base/edit-distance.ts';

/** The built-in groups that end in `.k8s.io`. The others, such as `apps`, have no dot. */
const BUILT_IN_GROUPS =
  `admissionregistration apiextensions apiregistration authentication authorization certificates coordination discovery
  events flowcontrol.apiserver networking node rbac.authorization resource scheduling storage`
    .split(/\s+/)
    .map((name) => `${name}.k8s.io`);
/** These are no groups, and are written for built-in ones. */
const MISREMEMBERED = /^(?:apps|batch|core|policy|extensions|rbac|network|ingress)\.k8s\.io$|\.k8s$/;
const TYPOS_MAX = 2;

/** True for `sparkoperator.k8s.io/v1beta2`. False for `apps/v1`, and for a near miss such as `networking.k8.io/v1`. */
export function isAddonVersion(apiVersion: string): boolean {
  const [group = '', version] = apiVersion.split('/');
  if (version === undefined || !group.includes('.') || MISREMEMBERED.test(group)) return false;
  return BUILT_IN_GROUPS.every((builtIn) => editDistance(group, builtIn, true) > TYPOS_MAX);
}
