// Warnings for settings that are stored but have no effect. Each text follows the setting's field path.
import { NOT_SIMULATED_BECAUSE } from '#lib/kubernetes/messages/phrases.ts';

export const HINTS = {
  ignored: 'not simulated, so Wheelhouse ignores it. Try it on a real cluster',
  annotation: 'not simulated, so it has no effect. Of these annotations, Wheelhouse obeys only rewrite-target, use-regex and ssl-redirect',
  certificate: `${NOT_SIMULATED_BECAUSE} always serves a self-signed certificate. Use curl -k`,
  volume: `${NOT_SIMULATED_BECAUSE} has no such server or driver, so the volume is never mounted. Use a claim of the class standard`,
  provisioner: `${NOT_SIMULATED_BECAUSE} has no such provisioner, so this class creates no volumes. Use the class standard`,
  image: `${NOT_SIMULATED_BECAUSE} does not know the files of an image volume. Put them in a ConfigMap`,
  block: `${NOT_SIMULATED_BECAUSE} gives a container no block device. Use volumeMode Filesystem and volumeMounts`,
} as const;

/** Returns the warning about a field if it applies, as a list to spread into others. */
export const warningIf = (applies: unknown, path: string, hint: keyof typeof HINTS = 'ignored'): readonly string[] =>
  applies ? [`${path}: ${HINTS[hint]}`] : [];

/** Whether a warning is one of these. The API carries a warning only as text. */
export const isHint = (warning: string): boolean => Object.values(HINTS).some((hint) => warning.endsWith(hint));
