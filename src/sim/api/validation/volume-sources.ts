// The rules for storage that a pod's volume can name directly. PersistentVolumes share most of them.
import type { Volume } from '../generated/types.ts';
import type { Check, Rules } from './engine.ts';
import { byteLength } from './field.ts';
import { descendingPath, dns1123Label, rangeMessage, relativePath } from './names.ts';
import {
  absentAs,
  cases,
  entries,
  first,
  format,
  invalid,
  isEmpty,
  key,
  missing,
  must,
  oneOf,
  optional,
  provided,
  range,
  reportAt,
  required,
  unsupported,
  when,
} from './rules.ts';

const partition = range(0, 255, rangeMessage(1, 255));
const lun = range(0, 255);
const secretRef: Rules<{ readonly name?: string }> = { name: required() };

const iscsiFormats = {
  iqn: /iqn\.\d{4}-\d{2}\.([A-Za-z0-9\-.]+)(:[^,;*&$|\s]+)$/,
  eui: /^eui.[0-9A-Fa-f]{16}$/,
  naa: /^naa.[0-9A-Fa-f]{32}$/,
};

/** `unknownPrefix` is the message for a name in none of the three styles. */
export const iscsiName = (unknownPrefix: string): Check<string> =>
  cases(
    (name) => name.slice(0, 3),
    Object.fromEntries(
      Object.entries(iscsiFormats).map(([prefix, pattern]) => [prefix, must((name: string) => pattern.test(name), 'must be valid format')]),
    ),
    invalid(unknownPrefix),
  );

export const INITIATOR_TOO_LONG =
  'Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is specified.';

const podIscsiName = iscsiName('must be valid format starting with iqn, eui, or naa');

const diskUri = (start: string, example: string): Check<string> => when((uri) => !uri.startsWith(start), unsupported([example]));

const HOST_PORTS = 'must be a host:port pair or multiple pairs separated by commas';
const hostPortProblems = (list: string): readonly string[] =>
  list.split(',').flatMap((part) => (/^(?:[^:[\]]*|\[[^\]]*\]):[^:]*$/.test(part) ? [] : HOST_PORTS));

export const storageSources = {
  awsElasticBlockStore: { volumeID: required(), partition },
  azureDisk: [
    {
      diskName: required(),
      diskURI: required(),
      cachingMode: oneOf(['None', 'ReadOnly', 'ReadWrite']),
      kind: oneOf(['Dedicated', 'Managed', 'Shared']),
    },
    when(({ kind }) => kind !== undefined, {
      diskURI: cases(
        (_, { parent }) => parent.kind,
        {
          Managed: diskUri(
            '/subscriptions/',
            '/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}',
          ),
        },
        diskUri('https://', 'https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd'),
      ),
    }),
  ],
  azureFile: { secretName: required(), shareName: required() },
  cephfs: { monitors: required() },
  cinder: { volumeID: required(), secretRef },
  fc: cases((fc) => isEmpty(fc.targetWWNs), {
    true: when((fc) => isEmpty(fc.wwids), { targetWWNs: missing('must specify either targetWWNs or wwids, but not both') }),
    false: {
      targetWWNs: must((_, { parent }) => isEmpty(parent.wwids), 'targetWWNs and wwids can not be specified simultaneously'),
      lun: required('lun is required if targetWWNs is specified', lun),
    },
  }),
  flexVolume: {
    driver: required(),
    options: entries(
      key(must((name) => !/^([^/]*\.)?(kubernetes|k8s)\.io(\/|$)/i.test(name), 'kubernetes.io and k8s.io namespaces are reserved')),
    ),
  },
  flocker: [
    when((set) => !set.datasetName && !set.datasetUUID, missing('one of datasetName and datasetUUID is required')),
    must(
      (set) => !set.datasetName || !set.datasetUUID,
      'datasetName and datasetUUID can not be specified simultaneously',
      () => 'resource',
    ),
    { datasetName: must((name) => !name.includes('/'), "must not contain '/'") },
  ],
  gcePersistentDisk: { pdName: required(), partition },
  gitRepo: { repository: required(), directory: format(relativePath) },
  glusterfs: { endpoints: required(), path: required() },
  hostPath: first(
    { path: required() },
    {
      path: format(descendingPath),
      type: oneOf(['', 'BlockDevice', 'CharDevice', 'Directory', 'DirectoryOrCreate', 'File', 'FileOrCreate', 'Socket']),
    },
  ),
  iscsi: {
    targetPortal: required(),
    iqn: required(podIscsiName),
    lun,
    secretRef: provided(({ parent }) => parent.chapAuthDiscovery || parent.chapAuthSession, required()),
    initiatorName: reportAt(['..', 'initiatorname'], podIscsiName),
  },
  nfs: {
    server: required(),
    path: [
      required(),
      absentAs(
        '',
        must((path) => path.startsWith('/'), 'must be an absolute path'),
      ),
    ],
  },
  photonPersistentDisk: { pdID: required() },
  portworxVolume: { volumeID: required() },
  quobyte: [
    first(
      { registry: required(HOST_PORTS) },
      { tenant: when((id) => byteLength(id) > 64, missing('must be a UUID and may not exceed a length of 64 characters')) },
      { registry: format(hostPortProblems) },
    ),
    { volume: required() },
  ],
  rbd: { monitors: required(), image: required() },
  scaleIO: { gateway: required(), system: required(), volumeName: required() },
  storageos: { volumeName: required(format(dns1123Label)), volumeNamespace: optional(format(dns1123Label)), secretRef },
  vsphereVolume: { volumePath: required() },
} satisfies { readonly [K in keyof Volume]?: Rules<NonNullable<Volume[K]>> };
