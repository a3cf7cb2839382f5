// The commands and flags of Docker 28 that are not simulated, and what to do instead.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { flagList } from '#lib/go/flag-list.ts';
import type { DockerCommand } from '#lib/shell/programs/docker-line.ts';

export const ADVICE = {
  leaveOut: 'Run the command without it.',
  elsewhere: 'docker --help lists what works here. For the rest, use Docker on your own computer.',
  compose: 'Start each service with docker run on one network (docker network create), or write Deployments and Services for them.',
  swarm: 'Kubernetes does that job here: start with kubectl create deployment.',
  archive: 'Move an image with docker push and docker pull, and copy files with docker cp.',
  pause: 'Use docker stop and docker start.',
  signal: 'Send KILL or TERM, or use docker restart.',
  platform: 'docker build and docker pull work with linux/amd64, the platform of the nodes.',
  health: 'Leave it out, or run a pod with a livenessProbe.',
  pod: 'Containers that share namespaces are a pod: put them in one, and apply it with kubectl.',
  otherHost: 'To use Docker on another node, log in to it with ssh.',
  context: 'Put the files in the editor, and give docker build their directory.',
  change: 'Commit without it, then write a Dockerfile that begins FROM the new image.',
  subnet: 'The nodes use that range. Choose another, such as 172.30.0.0/16.',
  bridge: 'Use a bridge network, or connect nodes with pods and Services.',
  networkFlags: 'Give only the name of the network, and use --network-alias and --ip.',
} as const;

export const notSimulated = (what: string, advice: string = ADVICE.leaveOut): string => `${DOES_NOT_SIMULATE} ${what}. ${advice}`;

/** Commands by their first words, separated by commas. */
export const MISSING_COMMANDS: readonly (readonly [string, string])[] = [
  ['compose', ADVICE.compose],
  ['swarm,service,stack,node,secret,config', ADVICE.swarm],
  ['save,load,export,import', ADVICE.archive],
  ['pause,unpause', ADVICE.pause],
  ['buildx,bake,manifest', ADVICE.platform],
  ['builder bake,builder create,builder du,builder inspect,builder ls,builder rm,builder use,builder version', ADVICE.platform],
  ['context', ADVICE.otherHost],
  ['events,volume update,checkpoint,plugin,trust,completion,system dial-stdio', ADVICE.elsewhere],
  // The plugins of Docker Desktop.
  ['ai,debug,desktop,extension,init,mcp,model,offload,sbom,scan,scout', ADVICE.elsewhere],
  // Only Podman has these.
  ['pod,kube,play,generate', ADVICE.pod],
  ['machine,healthcheck,mount,unmount,unshare,untag,image tree,image exists,container exists', ADVICE.elsewhere],
];

export const GLOBAL_FLAGS = 'config c|context D|debug H|host l|log-level tls tlscacert tlscert tlskey tlsverify';

const CREATE = `annotation a|attach blkio-weight blkio-weight-device cgroup-parent cgroupns cidfile cpu-count cpu-percent cpu-period cpu-quota
cpu-rt-period cpu-rt-runtime cpuset-cpus cpuset-mems device device-cgroup-rule device-read-bps device-read-iops device-write-bps
device-write-iops disable-content-trust domainname gpus group-add health-cmd health-interval health-retries health-start-interval
health-start-period health-timeout init io-maxbandwidth io-maxiops ip6 ipc isolation kernel-memory label-file link-local-ip log-driver log-opt
mac-address memory-reservation no-healthcheck oom-kill-disable oom-score-adj pids-limit runtime security-opt shm-size stop-signal storage-opt
sysctl ulimit use-api-socket userns uts volume-driver`;

export const MISSING_FLAGS: Readonly<Partial<Record<DockerCommand, string>>> = {
  build: `add-host allow annotation attest build-context builder cache-from cache-to call cgroup-parent check cpu-period cpu-quota c|cpu-shares
cpuset-cpus cpuset-mems D|debug disable-content-trust iidfile isolation label m|memory memory-swap metadata-file network no-cache-filter
o|output provenance sbom security-opt shm-size squash ssh ulimit`,
  images: 'tree',
  history: 'H|human platform',
  push: 'a|all-tags disable-content-trust platform',
  pull: 'a|all-tags disable-content-trust',
  rmi: 'platform',
  run: `${CREATE} detach-keys sig-proxy`,
  create: CREATE,
  logs: 'until',
  inspect: 's|size platform',
  commit: 'c|change',
  exec: 'detach-keys privileged',
  attach: 'detach-keys sig-proxy',
  cp: 'a|archive',
  start: 'checkpoint checkpoint-dir detach-keys',
  stop: 's|signal',
  restart: 's|signal',
  update: `blkio-weight cpu-period cpu-quota cpu-rt-period cpu-rt-runtime c|cpu-shares cpuset-cpus cpuset-mems kernel-memory memory-reservation
pids-limit`,
  rm: 'l|link',
  'volume create': 'o|opt availability group limit-bytes required-bytes scope secret sharing topology-preferred topology-required type',
  'volume ls': 'cluster',
  'network create': 'aux-address config-from config-only ingress ip-range ipam-driver ipam-opt ipv4 ipv6 o|opt scope',
  'network connect': 'driver-opt gw-priority ip6 link link-local-ip',
  'builder prune': 'builder filter keep-storage max-used-space min-free-space reserved-space verbose',
  'system df': 'v|verbose',
};

/** Returns the long name of a flag, given with its dashes, if a list has it. */
export function findFlag(list: string | undefined, flag: string): string | undefined {
  return flagList(list).find(({ short = '', name }) => flag === `--${name}` || flag === `-${short}`)?.name;
}

export const adviceForFlag = (long: string): string =>
  long.startsWith('health') ? ADVICE.health : long === 'change' ? ADVICE.change : ADVICE.leaveOut;
