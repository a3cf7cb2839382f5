// Visits a pod's containers with their field paths, in the same order as the real helpers.
import type { Container, EphemeralContainer, PodSpec } from '../generated/types.ts';
import type { Path } from './field.ts';

export function visitContainers(spec: PodSpec, path: Path, visit: (container: Container | EphemeralContainer, at: Path) => void): void {
  spec.initContainers?.forEach((container, i) => visit(container, path.child('initContainers').index(i)));
  spec.containers?.forEach((container, i) => visit(container, path.child('containers').index(i)));
  spec.ephemeralContainers?.forEach((container, i) => visit(container, path.child('ephemeralContainers').index(i)));
}
