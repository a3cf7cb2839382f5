// The values with which a container starts out: a pod's, one of Docker's, and the node's own.
import { ROOT_USER } from '../../linux/access.ts';
import type { ContainerConfig, RuntimeContainer } from '../../wire/cri.ts';
import { MACHINE_DNS } from '../etc-files.ts';

export const PLAIN_CONFIG: ContainerConfig = {
  name: '',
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
  hostname: '',
  workingDir: '/',
  names: { ip: '', domain: '', aliases: [], resolvConf: `nameserver ${MACHINE_DNS}\n` },
  user: ROOT_USER,
  terminationMessage: { path: '', orLog: false },
  seesProcessesOf: '',
  behavior: '',
  memoryLimitBytes: 0,
  cpuLimitMilli: 0,
};

export const NEW_CONTAINER: RuntimeContainer = {
  id: '',
  sandboxId: '',
  podUid: '',
  name: '',
  attempt: 0,
  image: '',
  imageRef: '',
  state: 'CONTAINER_CREATED',
  pid: 0,
  createdUnixUs: 0,
  startedUnixUs: 0,
  finishedUnixUs: 0,
  exitCode: 0,
  reason: '',
  message: '',
};
