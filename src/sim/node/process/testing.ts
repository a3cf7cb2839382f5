import type { ContainerConfig } from '../../wire/cri.ts';
import { PLAIN_CONFIG } from '../runtime/defaults.ts';

/** A minimal container configuration for tests to extend. */
export const CONFIG: ContainerConfig = {
  ...PLAIN_CONFIG,
  name: 'c',
  hostname: 'pod',
  names: { ip: '10.244.1.2', domain: '', aliases: [], resolvConf: '' },
  terminationMessage: { path: '/dev/termination-log', orLog: false },
};
