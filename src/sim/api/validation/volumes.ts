// The rules for a pod's volumes.
import type { Volume } from '../generated/types.ts';
import { parseQuantity } from '../quantity.ts';
import { checkClaimTemplate } from './claims.ts';
import { driverName } from './drivers.ts';
import type { Check, Rules, Table } from './engine.ts';
import { byteLength } from './field.ts';
import { dns1123Label, dns1123Subdomain } from './names.ts';
import type { InPod } from './pod-context.ts';
import {
  cases,
  derived,
  duplicate,
  exactlyOne,
  first,
  forbidden,
  format,
  missing,
  must,
  oneOf,
  optional,
  provided,
  reportAt,
  required,
  when,
} from './rules.ts';
import { fileSources } from './volume-files.ts';
import { INITIATOR_TOO_LONG, storageSources } from './volume-sources.ts';

export const pullPolicy: Check<string> = required(oneOf(['Always', 'IfNotPresent', 'Never']));

/** The name of the claim that is created for an ephemeral volume. */
const claimNameOf = ({ metadata, isTemplate }: InPod, volume: string): string | undefined =>
  !isTemplate && metadata.name ? `${metadata.name}-${volume}` : undefined;

/** Lets a source's rules look at the volume's name, and report there. */
const volumeName = (rules: Rules<string, InPod, Volume>): Check<unknown, InPod, Volume> =>
  derived((_, { parent }) => parent.name, reportAt(['..', 'name'], rules));

const fitsInitiator = volumeName(
  must(
    (name, { parent: { iscsi } }) => iscsi?.initiatorName === undefined || byteLength(`${name}:${iscsi.targetPortal}`) <= 64,
    INITIATOR_TOO_LONG,
  ),
);

const fitsClaimName = volumeName(
  optional((name, at) => {
    const claim = claimNameOf(at.context, name);
    for (const message of claim ? dns1123Subdomain(claim) : []) at.errors.invalid(at.path, name, `PVC name "${claim}": ${message}`);
  }),
);

const sources: Table<Volume, InPod> = {
  ...fileSources,
  ...storageSources,
  csi: { driver: driverName, nodePublishSecretRef: { name: required(reportAt(['..', '..', 'name'], format(dns1123Subdomain))) } },
  emptyDir: { sizeLimit: when((size) => parseQuantity(size).nano < 0n, forbidden('SizeLimit field must be a valid resource quantity')) },
  ephemeral: [{ volumeClaimTemplate: required(checkClaimTemplate) }, fitsClaimName],
  gcePersistentDisk: reportAt(['..', 'persistentDisk'], storageSources.gcePersistentDisk),
  image: { reference: provided(({ context }) => !context.isTemplate, required()), pullPolicy },
  iscsi: [storageSources.iscsi, fitsInitiator],
  persistentVolumeClaim: { claimName: required() },
};

/** Of several sources, the earliest in this list counts. */
const precedence =
  `emptyDir hostPath gitRepo gcePersistentDisk awsElasticBlockStore secret nfs iscsi glusterfs flocker persistentVolumeClaim
  rbd cinder cephfs quobyte downwardAPI fc flexVolume configMap azureFile vsphereVolume photonPersistentDisk portworxVolume azureDisk
  storageos projected scaleIO csi ephemeral image`.split(/\s+/) as (keyof Volume)[];

const surplus: Check<unknown> = forbidden('may not specify more than 1 volume type');

const wellFormed: Rules<Volume, InPod> = [
  exactlyOne(Object.fromEntries(precedence.map((name) => [name, sources[name]])), {
    none: missing('must specify a volume type'),
    // The real server misspells two of the paths.
    extra: cases(
      (_, { step }) => step as string,
      {
        cephfs: reportAt(['..', 'cephFS'], surplus),
        downwardAPI: reportAt(['..', 'downwarAPI'], surplus),
        iscsi: [surplus, fitsInitiator],
      },
      surplus,
    ),
  }),
  { name: [required(format(dns1123Label)), when((name, { context }) => context.volumes.has(name), duplicate())] },
];

export const volume: Rules<Volume, InPod> = [
  first(wellFormed, (valid, { context }) => context.volumes.set(valid.name, valid)),
  {
    persistentVolumeClaim: {
      claimName: must(
        (claim, { context }) => !context.spec.volumes?.some(({ name, ephemeral }) => ephemeral && claimNameOf(context, name) === claim),
        'must not reference a PVC that gets created for an ephemeral volume',
      ),
    },
  },
];
