import type { ContainerConfig } from '../../wire/cri.ts';
import { ROOT_USER } from '../../linux/access.ts';

/** A minimal container configuration for tests to extend. */
export const CONFIG: ContainerConfig = {
  name: 'c',
  attempt: 0,
  image: '',
  command: [],
  args: [],
  env: [],
  containerPorts: [],
  mounts: [],
  readOnlyRoot: false,
  stdin: false,
  stdinOnce: false,
  tty: false,
  hostname: 'pod',
  workingDir: '/',
  names: { ip: '10.244.1.2', domain: '', aliases: [], resolvConf: '' },
  memoryLimitBytes: 0,
  cpuLimitMilli: 0,
  behavior: '',
  user: ROOT_USER,
  seesProcessesOf: '',
  terminationMessage: { path: '/dev/termination-log', orLog: false },
};
