// Drops pod fields whose feature gates are off by default: ContainerStopSignals, ClusterTrustBundleProjection, PodCertificateRequest and
// GenericWorkload (models DropDisabledPodFields in pkg/api/pod).
import type { Container, PodSpec, VolumeProjection } from '../generated/types.ts';
import { change, mapItems, omitField } from './fill.ts';

function withoutStopSignal(container: Container): Container {
  if (container.lifecycle?.stopSignal === undefined) return container;
  const lifecycle = omitField(container.lifecycle, 'stopSignal');
  return Object.keys(lifecycle).length === 0 ? omitField(container, 'lifecycle') : { ...container, lifecycle };
}

function withoutCertificates(projection: VolumeProjection): VolumeProjection {
  return omitField(omitField(projection, 'clusterTrustBundle'), 'podCertificate');
}

export function withoutDisabledFields(before: PodSpec): PodSpec {
  let spec = omitField(before, 'schedulingGroup');
  spec = change(spec, 'containers', (containers) => mapItems(containers, withoutStopSignal));
  spec = change(spec, 'initContainers', (containers) => mapItems(containers, withoutStopSignal));
  return change(spec, 'volumes', (volumes) =>
    mapItems(volumes, (volume) =>
      change(volume, 'projected', (projected) => change(projected, 'sources', (sources) => mapItems(sources, withoutCertificates))),
    ),
  );
}
