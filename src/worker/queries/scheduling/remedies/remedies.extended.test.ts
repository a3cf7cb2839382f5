import { createInstance } from 'i18next';
import { describe, expect, test } from 'vitest';
import en from '#app/i18n/en/remedies.ts';
import { editedFiles, remediedFiles } from '#app/project/cure-files.ts';
import { isAllowedIn, outcomeNotes, remedyCost, remedyResult, remedyTitle, triedText } from '#app/scenes/scheduling/remedies.ts';
import { yamlText } from '#app/scenes/yaml-text.ts';
import type { UserInput } from '#protocol/index.ts';
import type { Experiment, ExperimentAnswer, ExperimentResult, Remedy, WorkloadOutcome } from '#protocol/remedies.ts';
import { StoryPlayer, apply, command } from '#testing/story.ts';

const i18n = createInstance();
void i18n.init({ resources: { en: { remedies: en } }, lng: 'en', initAsync: false });
const t = i18n.getFixedT('en', 'remedies');

const [HOST, ZONE] = ['kubernetes.io/hostname', 'topology.kubernetes.io/zone'];
const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';
const labels = { app: 'web' };
const labelSelector = { matchLabels: labels };

const sized = (resources: object): object => ({ containers: [{ name: 'main', image: 'nginx:1.27', resources }] });
const requiring = (app: string, topologyKey = HOST): object => ({
  requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey, labelSelector: { matchLabels: { app } } }],
});
const cpu = (amount: number): object => sized({ requests: { cpu: amount } });
const spread = (topologyKey: string): object => ({
  topologySpreadConstraints: [{ maxSkew: 1, topologyKey, whenUnsatisfiable: 'DoNotSchedule', labelSelector }],
});
const object = (kind: string, name: string, spec: object, apiVersion = 'v1'): object => ({ apiVersion, kind, metadata: { name }, spec });
const resident = (name: string, amount: number, nodeName: string): object => object('Pod', name, { ...cpu(amount), nodeName });
const web = (replicas: number | undefined, spec: object, kind = 'Deployment'): object =>
  object(
    kind,
    'web',
    { replicas, selector: labelSelector, template: { metadata: { labels }, spec: { ...sized({}), ...spec } } },
    'apps/v1',
  );

const other = (app: string, replicas: number, spec: object, kind = 'Deployment'): object =>
  object(
    kind,
    app,
    { replicas, selector: { matchLabels: { app } }, template: { metadata: { labels: { app } }, spec: { ...sized({}), ...spec } } },
    'apps/v1',
  );

class Cluster extends StoryPlayer {
  text = '';
  private runs = 0;

  give(input: UserInput): this {
    this.submitInput(input);
    this.move('result');
    return this;
  }

  run(line: string): this {
    return this.give(command(line));
  }

  apply(...objects: readonly object[]): this {
    this.text = objects.map((each) => yamlText(JSON.parse(JSON.stringify(each)))).join('---\n');
    return this.give(apply(this.text));
  }

  play(experiment: Experiment): readonly ExperimentResult[] {
    const query = { type: 'experiment', run: ++this.runs, workload: 'default/web', experiment, received: 0 } as const;
    for (;;) {
      const { results, isDone } = this.host.handle({ type: 'query', query }) as ExperimentAnswer;
      if (isDone) return results;
    }
  }

  remedies(): readonly Remedy[] {
    return this.play({ kind: 'remedies' }).filter((result) => result.kind === 'remedy');
  }

  cures(): readonly Remedy[] {
    return this.remedies().filter(({ cures }) => cures);
  }

  now(): WorkloadOutcome | undefined {
    return outcomesOf(this.play({ kind: 'remedies' }))[0];
  }

  /** Edits the file as the page does, and applies it. */
  take(remedy: Remedy | undefined): WorkloadOutcome | undefined {
    const { edits = [], before = [], after = [] } = remedy?.plan.file ?? {};
    const file = remedy?.plan.file;
    this.text = (file && remediedFiles(file, [{ name: 'app.yaml', text: this.text }]))?.[0]?.text ?? '';
    if (editedFiles(edits, [{ name: 'app.yaml', text: this.text }])?.length !== 0) throw new Error('the file does not have the remedy');

    for (const args of before) this.run(args.join(' '));
    this.give(apply(this.text));
    for (const args of after) this.run(args.join(' '));
    return this.now();
  }
}

const outcomesOf = (results: readonly ExperimentResult[]): readonly WorkloadOutcome[] =>
  results.flatMap((result) => (result.kind === 'refused' ? [] : result.outcome));
const ids = (remedies: readonly Remedy[]): readonly string[] => remedies.map(({ id }) => id);
const sound = (running: number): object => ({ running, waiting: 0, outdated: 0, problem: undefined });

describe('Pending pods', () => {
  test('an affinity to a pod of another namespace first gets that namespace, which the file then has', () => {
    const memo = { ...other('memo', 1, {}), metadata: { name: 'memo', namespace: 'stores' } };
    const cluster = new Cluster().run('create namespace stores').apply(memo, web(1, { affinity: { podAffinity: requiring('memo') } }));
    const [first] = cluster.cures();
    expect(first && remedyTitle(first, t)).toBe('Look in the namespace stores');
    expect(cluster.take(first)).toMatchObject(sound(1));
    expect(cluster.text).toMatch(/namespaces:\s+(?:- |\[ ?)stores/);
  });

  test('a preference that leaves no pod beside its partner comes last, and says so', () => {
    const full = other('memo', 1, { ...cpu(3), nodeSelector: { [HOST]: 'node-1' } });
    const cures = new Cluster().apply(full, web(1, { ...cpu(2), affinity: { podAffinity: requiring('memo') } })).cures();
    const last = cures.at(-1);
    expect(cures.length).toBeGreaterThan(1);
    expect(last).toMatchObject({ id: 'prefer:podAffinity', leavesPartner: true });
    expect(last && remedyResult(last, t)).toContain('none beside its partner');
  });

  test('a short key of a nodeSelector first gets the key that the nodes have', () => {
    const cluster = new Cluster().apply(web(1, { nodeSelector: { zone: 'zone-b' } }));
    const [first] = cluster.cures();
    expect(first?.steps).toEqual([{ kind: 'labelKey', from: 'zone', to: ZONE }]);
    expect(cluster.take(first)).toMatchObject(sound(1));
    expect(cluster.text).toContain(`${ZONE}: zone-b`);
  });

  test('a rollout that waits for its own old pods gets another strategy, and the file keeps the new image', () => {
    const cluster = new Cluster().apply(web(3, cpu(2.5))).run('set image deployment/web main=nginx:1.28');
    const cures = cluster.cures();
    expect(ids(cures)).toEqual(['maxUnavailable', 'recreate', 'request:cpu', 'addNodes']);
    expect(cures[0]?.plan.file?.carried).toEqual(['image']);
    expect(cluster.take(cures[0])).toMatchObject(sound(3));
    expect(cluster.text).toContain('nginx:1.28');

    cluster.take(cures[1]);
    expect(cluster.text).toContain('type: Recreate');
    expect(cluster.text).not.toContain('rollingUpdate');
  });

  test('a tainted node is left out of the spread first, and the control plane is used last', () => {
    const cluster = new Cluster().run(`taint node node-1 ${CONTROL_PLANE}:NoSchedule`).apply(web(5, spread(HOST)));
    const cures = cluster.cures();
    expect(ids(cures)).toEqual(['honorTaints', 'relax', 'replicas', 'addNodes', `tolerate:${CONTROL_PLANE}`, `untaint:${CONTROL_PLANE}`]);
    expect(cures[3]?.plan.machines).toHaveLength(3);
    expect(ids(cures.filter((each) => isAllowedIn('challenge', each)))).toEqual(['honorTaints', 'relax', `tolerate:${CONTROL_PLANE}`]);
    expect(cluster.take(cures[0])).toMatchObject(sound(5));
  });

  test('a DaemonSet gets a priority and no node, and the displaced pod is named', () => {
    const cluster = new Cluster().apply(resident('mill', 4, 'node-2'), web(undefined, cpu(0.2), 'DaemonSet'));
    const remedies = cluster.remedies();
    expect(ids(remedies)).toEqual(['priority', 'request:cpu@mill']);
    expect(outcomeNotes(remedies[0]!.outcome, t)).toEqual(['Preempted, and no longer running: mill.']);
    expect(cluster.take(remedies[0])).toMatchObject(sound(3));
  });

  test('more replicas than zones get a preferred rule, with a strategy that the old pods cannot block', () => {
    const podAntiAffinity = { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: ZONE, labelSelector }] };
    const cluster = new Cluster().apply(web(4, { affinity: { podAntiAffinity } }));
    const cures = cluster.cures();
    expect(cures.map(({ steps }) => steps.map(({ kind }) => kind))).toEqual([['prefer', 'recreate'], ['replicas']]);
    expect(cluster.take(cures[0])).toMatchObject(sound(4));
  });

  test('a resource that no node offers has no cure, and the attempts are named', () => {
    const cluster = new Cluster().apply(object('Pod', 'web', sized({ limits: { 'nvidia.com/gpu': 1 } })));
    expect(cluster.now()?.problem).toEqual({ code: 'unofferedResource', resource: 'nvidia.com/gpu' });
    expect(cluster.cures()).toEqual([]);
    expect(triedText(cluster.remedies(), t)).toBe('Tried in a copy, without success: “One more node”.');
  });

  test('a pod that selects a node away from its volume loses the selector, and no node is relabelled', () => {
    const storage = { storageClassName: 'manual', accessModes: ['ReadWriteOnce'] };
    const nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: ZONE, operator: 'In', values: ['zone-b'] }] }] } };
    const cluster = new Cluster().apply(
      object('PersistentVolume', 'data', { ...storage, capacity: { storage: '1Gi' }, hostPath: { path: '/data' }, nodeAffinity }),
      object('PersistentVolumeClaim', 'data', { ...storage, resources: { requests: { storage: '1Gi' } } }),
      web(1, { nodeSelector: { [HOST]: 'node-1' }, volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] }),
    );
    const cures = cluster.cures();
    expect(ids(cures)).toEqual(['drop']);
    expect(cluster.take(cures[0])).toMatchObject(sound(1));
  });

  test('a request is lowered until all replicas fit, and the file keeps their number', () => {
    const cluster = new Cluster().apply(web(0, sized({ limits: { memory: '5Gi' } }))).run('scale deployment web --replicas=7');
    const [first] = cluster.cures();
    expect(first?.id).toBe('request:memory');
    expect(cluster.take(first)).toMatchObject(sound(7));
  });

  test.each([
    ['Pod', object('Pod', 'web', cpu(6)), 1],
    ['StatefulSet', web(2, cpu(6), 'StatefulSet'), 2],
    ['Job', object('Job', 'web', { template: { spec: { ...cpu(6), restartPolicy: 'Never' } } }, 'batch/v1'), 1],
  ])('the remedy for a %s has the commands that replace its pod', (_kind, manifest, count) => {
    const cluster = new Cluster().run('taint node --all team=a:NoSchedule').apply(manifest);
    const [first] = cluster.cures();
    expect(first?.id).toBe('tolerate:team+request:cpu');
    expect(cluster.take(first)).toMatchObject(sound(count));
  });

  test('each node that rejects a pod for another reason has its remedies', () => {
    const cluster = new Cluster()
      .run('label nodes node-1 node-2 roof=open')
      .run('taint node node-2 cleaning=today:NoSchedule')
      .run('cordon node-1')
      .apply(web(1, { nodeSelector: { roof: 'open' } }));
    expect(ids(cluster.cures())).toEqual([
      'uncordon',
      'label:roof',
      'tolerate:cleaning',
      'drop',
      'untaint:cleaning',
      'addNodes',
      'tolerate:node.kubernetes.io/unschedulable',
    ]);
  });
});

describe('a remedy with a second step', () => {
  const apart = { affinity: { podAntiAffinity: requiring('web') } };

  test.each([
    ['rule', apart, 'prefer'],
    ['request', cpu(3), 'request'],
  ])('a StatefulSet gets its looser %s together with the deletion of its old pods', (_name, spec, kind) => {
    const cluster = new Cluster().apply(web(4, spec, 'StatefulSet'));
    const [first] = cluster.cures();
    expect(first?.steps).toMatchObject([{ kind }, { kind: 'deleteOld' }]);
    expect(remedyCost(first!, t)).toContain('all running pods stop at once');
    expect(cluster.take(first)).toMatchObject(sound(4));
  });

  test('a StatefulSet whose rule was loosened by hand needs only the deletion', () => {
    const cluster = new Cluster().apply(web(4, apart, 'StatefulSet')).apply(web(4, {}, 'StatefulSet'));
    const [first] = cluster.cures();
    expect(first?.plan.commands).toEqual([['delete', 'pod', 'web-0', 'web-1', 'web-2', 'web-3', '-n', 'default']]);
    expect(cluster.run(first!.plan.commands[0]!.join(' ')).now()).toMatchObject(sound(4));
  });
});

describe('a remedy in another workload', () => {
  const nearCache = { affinity: { podAffinity: requiring('cache'), podAntiAffinity: requiring('web') } };

  test.each([
    ['Deployment', 2],
    ['StatefulSet', 1],
    ['Deployment', 0],
  ])('more replicas of a partner come first: a %s with %i', (kind, replicas) => {
    const cache = other('cache', replicas, { affinity: { podAntiAffinity: requiring('cache') } }, kind);
    const cluster = new Cluster().apply(cache, web(3, nearCache));
    const first = cluster.cures()[0]!;
    expect(first.steps).toEqual([{ kind: 'moreReplicas', from: replicas, to: 3 }]);
    expect(remedyTitle(first, t)).toBe('cache: Run more replicas');
    expect(remedyCost(first, t)).toMatch(/^Keeps all rules and machines\. Trade-off: .+ room/);
    expect(isAllowedIn('challenge', first)).toBe(false);
    expect(cluster.take(first)).toMatchObject(sound(3));
  });

  test('the file keeps the replicas that a command has given the Pending workload', () => {
    const cache = other('cache', 2, { affinity: { podAntiAffinity: requiring('cache') } });
    const cluster = new Cluster().apply(cache, web(2, nearCache)).run('scale deployment web --replicas=3');
    expect(cluster.take(cluster.cures()[0])).toMatchObject(sound(3));
  });

  test('the rule of the workload that repels the pod is loosened', () => {
    const guard = other('guard', 3, { affinity: { podAntiAffinity: requiring('web') } });
    const cluster = new Cluster().apply(guard).apply(guard, web(1, {}));
    const cures = cluster.cures();
    expect(ids(cures)).toEqual(['prefer:podAntiAffinity@guard', 'replicas@guard', 'priority', 'addNodes']);
    expect(cluster.take(cures[0])).toMatchObject(sound(1));
  });

  test('the largest neighbour makes room before a node is added', () => {
    const batch = other('batch', 3, cpu(3));
    const cluster = new Cluster().apply(batch).apply(batch, web(1, cpu(2)));
    const cures = cluster.cures();
    expect(ids(cures)).toEqual(['request:cpu', 'request:cpu@batch', 'replicas@batch', 'priority', 'addNodes']);
    expect(cluster.take(cures[1])).toMatchObject(sound(1));
  });
});

describe('the words of a remedy', () => {
  test('a manifest with only a limit is told to add a request', () => {
    const [first] = new Cluster().apply(web(1, sized({ limits: { memory: '12Gi' } }))).cures();
    expect(remedyTitle(first!, t)).toBe('Add a smaller memory request');
  });

  test.each(['exit 1', 'sleep 5', 'sleep 60; exit 1'])('a container that runs `%s` gets a node, but would not run', (script) => {
    const containers = [{ name: 'main', image: 'busybox:1.36', command: ['sh', '-c', script] }];
    const [first] = new Cluster().apply(web(2, { containers, nodeSelector: { roof: 'open' } })).cures();
    expect(remedyResult(first!, t)).toBe('2 of 2 would get a node · 2 keep exiting');
  });

  test('a container that sleeps for an hour would run', () => {
    const containers = [{ name: 'main', image: 'busybox:1.36', command: ['sleep', '3600'] }];
    const [first] = new Cluster().apply(web(2, { containers, nodeSelector: { roof: 'open' } })).cures();
    expect(remedyResult(first!, t)).toBe('2 of 2 would run');
  });
});

test('a cluster without workers opens its control plane before it gets a node', () => {
  const cures = new Cluster().run(`taint node --all ${CONTROL_PLANE}:NoSchedule`).apply(web(1, {})).cures();
  expect(ids(cures)).toEqual([`tolerate:${CONTROL_PLANE}`, `untaint:${CONTROL_PLANE}`, 'addNodes']);
});

test('a mistyped label value is corrected before a node is labelled with it', () => {
  const cluster = new Cluster().run('label node node-1 disk=ssd').apply(web(1, { nodeSelector: { disk: 'sdd' } }));
  expect(cluster.take(cluster.cures()[0])).toMatchObject(sound(1));
  expect(cluster.text).toContain('disk: ssd');
});

test('the remedies of two workloads are played side by side', () => {
  const cluster = new Cluster().apply(web(1, cpu(6)), other('batch', 1, cpu(6)));
  const isDone = (workload: string, run: number): boolean => {
    const query = { type: 'experiment', run, workload, experiment: { kind: 'remedies' }, received: 0 } as const;
    return (cluster.host.handle({ type: 'query', query }) as ExperimentAnswer).isDone;
  };
  const rounds = Array.from({ length: 200 }, () => [isDone('default/web', 1), isDone('default/batch', 2)]);
  expect(rounds.at(-1)).toEqual([true, true]);
});

describe('a workload without Pending pods', () => {
  test('gets matchLabelKeys after a rollout that ended uneven', () => {
    const cluster = new Cluster()
      .apply(resident('mill', 2, 'node-3'), resident('press', 1, 'node-2'), web(5, { ...cpu(0.1), ...spread(HOST) }))
      .run('rollout restart deployment web');
    const [first] = cluster.cures();
    expect(first?.id).toBe('matchLabelKeys');
    expect(cluster.take(first)).toMatchObject(sound(5));
  });

  test('gets matchLabelKeys after a scale-down, where a restart alone ends uneven again', () => {
    const cluster = new Cluster().apply(web(10, spread(ZONE))).run('scale deployment web --replicas=3');
    expect(cluster.remedies()).toMatchObject([
      { id: 'restart', cures: false, outcome: { problem: { code: 'uneven' } } },
      { id: 'matchLabelKeys', cures: true },
      { id: 'deleteSurplus', cures: true },
    ]);
  });

  test('gets a restart once more nodes take pods', () => {
    const cluster = new Cluster().run('cordon node-2 node-3').apply(web(3, {})).run('uncordon node-2 node-3');
    expect(ids(cluster.cures())).toEqual(['restart']);
  });

  test('gets the current label in place of a retired topology key', () => {
    const podAffinityTerm = { topologyKey: 'failure-domain.beta.kubernetes.io/zone', labelSelector };
    const podAntiAffinity = { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 80, podAffinityTerm }] };
    const cluster = new Cluster().apply(web(3, { affinity: { podAntiAffinity } }));
    expect(cluster.take(cluster.cures()[0])).toMatchObject({ running: 3 });
    expect(cluster.text).toContain(`topologyKey: ${ZONE}`);
  });
});

describe('a sound workload', () => {
  const cluster = new Cluster().apply(web(3, cpu(0.5)));
  const tryFile = (text: string): ExperimentResult | undefined =>
    cluster.play({ kind: 'file', args: ['apply', '-f', 'app.yaml'], files: [{ name: 'app.yaml', text }] })[1];

  test('has no remedies', () => {
    expect(cluster.remedies()).toEqual([]);
  });

  test('is compared with an edited file, and stays as it is', () => {
    expect(tryFile(cluster.text.replace('replicas: 3', 'replicas: 5'))).toMatchObject({ outcome: sound(5) });
    expect(tryFile(cluster.text.replace('replicas', 'replica'))).toMatchObject({
      kind: 'refused',
      error: expect.stringContaining('spec.replica'),
    });
    expect(cluster.now()).toMatchObject(sound(3));
  });

  test('takes every node when it is spread, and one when it is packed', () => {
    expect(outcomesOf(cluster.play({ kind: 'packing' }))).toMatchObject([
      { ...sound(3), hasTie: true },
      { running: 3, problem: { code: 'crowded', most: 3 } },
    ]);
  });
});

describe('a remedy that only seems to cure is not offered', () => {
  test('a new node with a zone, where no node has one', () => {
    expect(
      ids(
        new Cluster()
          .run(`label nodes --all ${ZONE}-`)
          .apply(web(2, spread(ZONE)))
          .cures(),
      ),
    ).toEqual(['relax']);
  });

  test('a priority that takes the host port of another DaemonSet', () => {
    const daemons = web(
      undefined,
      { containers: [{ name: 'main', image: 'nginx:1.27', ports: [{ containerPort: 80, hostPort: 80 }] }] },
      'DaemonSet',
    );
    expect(
      ids(
        new Cluster()
          .apply({ ...daemons, metadata: { name: 'gate' } })
          .apply(daemons)
          .cures(),
      ),
    ).toEqual(['drop']);
  });

  test('matchLabelKeys for a spread that counts another workload', () => {
    const peer = { ...web(3, { nodeName: 'node-1' }), metadata: { name: 'peer' } };
    expect(
      ids(
        new Cluster()
          .apply(web(3, spread(HOST)))
          .apply(peer)
          .remedies(),
      ),
    ).toEqual(['restart', 'deleteSurplus']);
  });
});

test('a pod that requires a tainted node gets the toleration before a preferred rule', () => {
  const nodeSelectorTerms = [{ matchExpressions: [{ key: HOST, operator: 'In', values: ['node-1'] }] }];
  const affinity = { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } };
  expect(new Cluster().run('taint node node-1 team:NoSchedule').apply(web(1, { affinity })).cures()[0]?.id).toBe('tolerate:team');
});
