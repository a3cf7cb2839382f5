import { expect, it } from 'vitest';
import type { ApiObject } from '../../api/meta.ts';
import { NEW_FLOW, runFlow, withResponse } from './flow.ts';
import type { Flow } from './flow.ts';
import { runTask } from './provisioner.ts';
import type { Caches } from './provisioner.ts';

const CLASS = { metadata: { name: 'fast' } };
const ATTACHMENT = { spec: { nodeName: 'node-1', source: { persistentVolumeName: 'v' } } };
const caches = {
  get: (informer: string) => (informer === 'storageclasses' ? CLASS : undefined),
  all: () => [ATTACHMENT],
} as unknown as Caches;
const jobFor = (object: ApiObject) => (flow: Flow) => runTask(flow, object, 'id', caches);

it('reports a claim that the storage refuses', () => {
  const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'c' }, spec: { storageClassName: 'fast' } };
  const { state } = runFlow(NEW_FLOW, jobFor(claim));
  const error = { code: 'ResourceExhausted', message: 'full' } as const;
  const refused = withResponse(state, { type: 'csi-create-volume-response', requestId: 1, volumeId: '', capacityBytes: 0, error });
  const message = 'failed to provision volume with StorageClass "fast": rpc error: code = ResourceExhausted desc = full';
  expect(runFlow(refused, jobFor(claim))).toMatchObject({ error: message, events: [{ reason: 'ProvisioningFailed', message }] });
});

it('does not delete a volume that is attached', () => {
  const message = 'persistentvolume v is still attached to node node-1';
  const outcome = runFlow(NEW_FLOW, jobFor({ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'v' } }));
  expect(outcome).toMatchObject({ error: message, events: [{ reason: 'VolumeFailedDelete', message }] });
});
