// The names that `--only` accepted in earlier releases, and that no benchmark has now.

export interface FormerName {
  readonly name: string;
  /** The benchmark that reports the same figure now. It runs in place of this one. */
  readonly now?: string;
  /** For a figure that is no longer measured: the benchmark that comes closest, if any does. */
  readonly nearest?: string;
}

const ROLLOUT = 'rollout: 300 replicas on 3 nodes, first';
const KNOBS = 'knobs: CPU to rerun an explainer’s step with another value, against playing it, median';
const PEER = 'rollout: times faster than the outdated @ngrok/webernetes 0.3.5, first rollout';
const SCALE = 'scale: cost per pod at 10,000 pods against 1,000';
const SLOW_LINK = 'slow link: bytes until the first Apply is answered, gzipped';

export const FORMER_NAMES: readonly FormerName[] = [
  { name: '300 replicas on 3 nodes, apply to all Ready', now: ROLLOUT },
  { name: '300 replicas on 3 nodes, apply to all Ready, code compiled', now: ROLLOUT },
  { name: 'the same in @ngrok/webernetes 0.3.5', now: PEER },
  { name: 'rollout: times faster than @ngrok/webernetes 0.3.5, first rollout', now: PEER },
  { name: '1,000 replicas on 100 nodes', now: SCALE },
  { name: '10,000 replicas on 1,000 nodes', now: SCALE },
  { name: 'cost per pod, 1,000 nodes to 100 nodes', now: SCALE },
  { name: 'page: first usable view', now: SLOW_LINK },
  { name: 'page: scripts before the editor, gzipped', now: SLOW_LINK },
  { name: 'page: scripts before the first usable view, worker included, gzipped', now: SLOW_LINK },
  { name: 'homework: marking 30 attempts, against their replays', now: 'homework: marking 30 attempts' },
  { name: 'checklist: added worker CPU in a challenge', now: 'checklist: verdict against twice the action or a second' },
  { name: 'knobs: CPU of a try against that of its stop, median of all stops with knobs', now: KNOBS },

  { name: '1,000 replicas on 100 nodes, code compiled', nearest: SCALE },
  { name: '5,000 pods bound on 1,000 nodes, control plane end to end', nearest: SCALE },
  { name: 'longest of 60 seeks in 10 minutes with 1,000 pods', nearest: SCALE },
  { name: 'kube-proxy: added CPU, boot and 1,000 replicas on 100 nodes', nearest: SCALE },
  { name: 'Linux model: added CPU, 10,000 replicas on 1,000 nodes', nearest: SCALE },
  { name: 'story: added worker CPU, 1,000 replicas on 100 nodes', nearest: SCALE },
  { name: 'story: added worker CPU, 300 replicas on 3 nodes', nearest: ROLLOUT },
  { name: 'kernel alone', nearest: ROLLOUT },
  { name: 'page: editor scripts of an embed, as a share of one with the editor', nearest: SLOW_LINK },
  { name: 'traffic: a minute at 10,000 requests/s against 100', nearest: 'traffic: p95 frame with visitors playing' },

  { name: 'API fuzz: problems in 100,000 random requests' },
  { name: 'API load for 60 s' },
  { name: 'Linux model: added messages, 30 idle pods for 10 minutes' },
  { name: 'federation: CPU against three separate clusters plus the host' },
  { name: 'logs: longest frame while searching 100,000 lines, against the same page idle' },
  { name: 'three control planes: CPU against one, 500 replicas on 30 nodes' },
];
