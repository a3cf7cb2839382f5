// The names that `--only` accepted in earlier releases, and that no benchmark has now.

export interface FormerName {
  readonly name: string;
  /** The benchmark that reports the same figure now. It runs in place of this one. */
  readonly now?: string;
  /** Only the name has changed, so every pattern that matched it still selects the benchmark. */
  readonly isRenamed?: boolean;
  /** For a figure that is no longer measured: the benchmark that comes closest, if any does. */
  readonly nearest?: string;
}

const ROLLOUT = 'rollout: starting 300 pods on 3 nodes, first run';
const KNOBS = 'knobs: CPU to rerun an explainer’s step with another value, against playing it, median';
const PEER = 'rollout: times faster than the outdated @ngrok/webernetes 0.3.5, first rollout';
const SCALE = 'scale: cost per pod at 10,000 pods against 1,000';
const SLOW_LINK = 'slow link: bytes until the first Apply is answered, gzipped';

/** The benchmarks that have only been renamed, with their present names. */
const RENAMED: Readonly<Record<string, string>> = {
  'slow link: from reading to practice, against the lesson’s link': 'slow link: starting a lesson from its explainer, against from a link',
  'first story: frames over 100 ms, main thread slowed four times':
    'first story: frames over 100 ms after the first Apply, main thread slowed four times',
  'cluster view: p95 frame while the playhead is dragged': 'cluster view: p95 frame while dragging through a rollout of 60 pods',
  'cluster view: p95 frame in a drag with 3 machines and 6 pods': 'cluster view: p95 frame while dragging through a rollout of 6 pods',
  'decision: p95 what-if redraw, 100 nodes': 'decision: p95 time to redraw scheduling for another CPU request, 100 nodes',
  'decision: p95 frame while stepping, 1,000 nodes': 'decision: p95 frame while stepping through filters and scores, 1,000 nodes',
  'checklist: verdict against twice the action or a second':
    'checklist: CPU to judge a challenge, against twice its command or at least 1 s',
  'slips: verdict against twice the action or a second':
    'slips: CPU to name a student’s mistake, against twice its command or at least 1 s',
  'return: saved picture of one hour with 1,000 pods, against a first visit':
    'return: first picture of a saved hour with 1,000 pods, against a first visit',
  'rollout: 300 replicas on 3 nodes, first': 'rollout: starting 300 pods on 3 nodes, first run',
  'assignment: marking 60 × 5 attempts': 'assignment: marking five lessons for 60 students',
  'map: p95 frame with 30 workloads': 'map: p95 frame, Apps view, 30 workloads',
  'map: p95 frame with 12 workloads under visitors': 'map: p95 frame, Apps view, 12 workloads with visitors',
  'trials: p95 frame during a run': 'trials: p95 frame while failures are simulated',
  'trials: CPU of all trials of five workloads, against applying them':
    'trials: CPU to simulate all failures of five workloads, against applying them',
  'browser: Reload to the drawn page, against curl': 'browser: time to reload a page, against curl',
  'board: CPU for the moves of a rollout, against the rollout': 'board: CPU to list a rollout’s placements, against the rollout',
  'board: p95 frame while stepping, 100 nodes and 1,000 pods':
    'board: p95 frame while stepping through placements, 100 nodes and 1,000 pods',
  'lanes: CPU for the lanes of a rollout under visitors, against the rollout':
    'lanes: CPU for a rollout’s timeline with visitors, against the rollout',
  'diagnosis: CPU for the findings of 100 workloads, against applying them':
    'diagnosis: CPU to find the problems of 100 workloads, against applying them',
  'calls: CPU to find and check those of 100 workloads, against applying them':
    'calls: CPU to check the calls of 100 workloads, against applying them',
  'endless programs: ten times the virtual time, the worst of ten':
    'endless programs: CPU for ten simulated minutes, against one, worst of ten programs',
  'endless programs: the load generator against visitors': 'endless programs: CPU of a wget loop, against as many simulated visitors',
  'remedies: the longest wait of a step behind them, against applying the pods':
    'remedies: longest pause of playback while fixes are tried, against applying the pods',
  'project: CPU to read ten times the files': 'project: CPU to read its source files, against a tenth of them',
  'pasted nodes: CPU to read 200 against 20, in the worst form': 'pasted nodes: CPU to read 200 against 20, worst kubectl format',
  'sheets: opening ten times the length': 'sheets: CPU to open 250 chapters, against 25',
  'sheets: a rehearsal against its commands': 'sheets: CPU of a rehearsal, against running its commands',
  'scheduler: SchedulingBasic 1k/10k': 'scheduler: SchedulingBasic, 10,000 pods after 1,000',
  'scheduler: SchedulingNodeAffinity 5k/10k': 'scheduler: SchedulingNodeAffinity, 10,000 pods after 5,000',
  'scheduler: SchedulingPodAntiAffinity 1k/2k': 'scheduler: SchedulingPodAntiAffinity, 2,000 pods after 1,000',
  'scheduler: SchedulingPodAffinity 5k/5k': 'scheduler: SchedulingPodAffinity, 5,000 pods after 5,000',
  'scheduler: TopologySpreading 5k/5k': 'scheduler: TopologySpreading, 5,000 pods after 5,000',
  'scheduler: SchedulingPreferredPodAffinity 5k/5k': 'scheduler: SchedulingPreferredPodAffinity, 5,000 pods after 5,000',
  'scheduler: SchedulingPreferredPodAntiAffinity 5k/5k': 'scheduler: SchedulingPreferredPodAntiAffinity, 5,000 pods after 5,000',
  'scheduler: Preemption 20k/5k': 'scheduler: Preemption, 5,000 pods after 20,000',
  'remedies: CPU of all for 20 pods on 10 nodes, Pending for requests, against applying them':
    'remedies: CPU to try all fixes for pods Pending for requests, against applying them',
  'remedies: CPU of all for 20 pods on 10 nodes, Pending for a spread, against applying them':
    'remedies: CPU to try all fixes for pods Pending for a spread, against applying them',
  'remedies: CPU of all for 20 pods on 10 nodes, Pending for anti-affinity, against applying them':
    'remedies: CPU to try all fixes for pods Pending for anti-affinity, against applying them',
};

export const FORMER_NAMES: readonly FormerName[] = [
  ...Object.entries(RENAMED).map(([name, now]) => ({ name, now, isRenamed: true })),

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
  {
    name: 'checklist: added worker CPU in a challenge',
    now: 'checklist: CPU to judge a challenge, against twice its command or at least 1 s',
  },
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
