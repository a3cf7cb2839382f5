// Format 2 sessions must survive a release that adds unrelated components, boot objects or messages.
import { describe, expect, it } from 'vitest';
import { configOf, withCurrentDefaults } from '#app/state/config.ts';
import { WorldHost } from '#worker/host.ts';
import { SCENARIOS, playScenario } from './scenarios.ts';
import { kubectlLines } from './summary.ts';
import type { SavedSession, UserInput, WorldConfig } from '#protocol/index.ts';
import { changeSimulator } from './change-simulator.ts';
import { withBehavior } from '#lib/base/compat/versions.ts';

const GENERATED =
  '{.kind} {.metadata.name} {.metadata.uid} {.spec.nodeName} {.status.phase} {.status.podIP} {.spec.clusterIP} {.spec.ports[*].nodePort} {.spec.volumes[*].name} {.spec.csi.volumeHandle} {.status.containerStatuses[*].containerID}';

function generatedValues(host: WorldHost): readonly string[] {
  const kinds = 'pods,replicasets,services,endpointslices,persistentvolumes,nodes';
  return kubectlLines(host, 'get', kinds, '-o', `jsonpath={range .items[*]}${GENERATED}{"\\n"}{end}`);
}

function reopen(saved: SavedSession): { readonly host: WorldHost; readonly divergence: unknown } {
  const host = new WorldHost(saved.config);
  return { host, divergence: host.restore(JSON.parse(JSON.stringify(saved)) as SavedSession) };
}

const submitInput = (host: WorldHost, input: UserInput): unknown => host.handle({ type: 'input', input });
const play = (host: WorldHost, seconds: number): unknown => host.handle({ type: 'advance', us: seconds * 1e6, maxMessages: Infinity });
const kubectl = (host: WorldHost, line: string): unknown => submitInput(host, { type: 'kubectl', args: line.split(' '), files: [] });
const podNames = (host: WorldHost): readonly string[] => kubectlLines(host, 'get', 'pods', '-o', 'name');

function withDeployment(config: WorldConfig): WorldHost {
  const host = new WorldHost(config);
  kubectl(host, 'create deployment web --image=nginx:1.27 --replicas=3');
  play(host, 15);
  return host;
}

describe('after unrelated changes to the simulator, a format 2 session', () => {
  it.each(Object.entries(SCENARIOS))('keeps its generated values and does not warn: %s', (_name, scenario) => {
    const original = playScenario(scenario);
    const [saved, values] = [original.save(), generatedValues(original)];
    changeSimulator();
    const { host, divergence } = reopen(saved);
    expect(host.save().position).toBeGreaterThan(saved.position);
    expect(generatedValues(host)).toEqual(values);
    expect(divergence).toBeUndefined();
    expect(host.save().inputs.map(({ atUs }) => atUs)).toEqual(saved.inputs.map(({ atUs }) => atUs));
    expect(host.fullUpdate()).toMatchObject({ endPosition: host.save().position });
  });

  it('finds a moment in the middle of a rollout by the state of the pods', () => {
    const original = new WorldHost(configOf(3));
    kubectl(original, 'create deployment web --image=nginx:1.27 --replicas=3');
    play(original, 0.1);
    const running = (host: WorldHost): readonly string[] =>
      kubectlLines(host, 'get', 'pods', '--field-selector=status.phase=Running', '-o', 'name');
    while (running(original).length === 0) original.handle({ type: 'step', granularity: 'phase', background: false, horizonUs: 60e6 });
    play(original, 0.02);
    const [saved, before] = [original.save(), running(original)];
    const early = {
      ...saved,
      nowUs: saved.nowUs - 900_000,
      savedAt: { ...saved.savedAt, position: saved.position, atUs: saved.nowUs - 900_000 },
    };
    changeSimulator();
    for (const { host, divergence } of [saved, early].map(reopen)) {
      expect(divergence).toBeUndefined();
      expect(running(host)).toEqual(before);
    }
  });

  it('replays a manifest that holds a resource version, and the end of an external watch', () => {
    const original = withDeployment(configOf(1));
    const credentials = { user: 'admin', groups: ['system:masters'] };
    const http = { method: 'GET', url: '/api/v1/pods?watch=true', headers: {}, body: '', credentials };
    original.handle({ type: 'request', connection: 'watch', http });
    original.handle({ type: 'hangUp', connection: 'watch' });
    play(original, 1);
    const text = kubectlLines(original, 'get', 'deployment', 'web', '-o', 'yaml').join('\n').replace('replicas: 3', 'replicas: 2');
    submitInput(original, { type: 'kubectl', args: ['replace', '-f', 'web.yaml'], files: [{ name: 'web.yaml', text }] });
    play(original, 15);
    const saved = original.save();
    changeSimulator();
    const { host, divergence } = reopen(saved);
    expect(divergence).toBeUndefined();
    expect(podNames(host)).toHaveLength(2);
    expect(host.save().inputs[2]).toMatchObject({ input: { type: 'requestEnd' }, requestIndex: 1 });
    expect(host.save().inputs[2]?.input).not.toEqual(saved.inputs[2]?.input);
  });

  it('does not report a command that also failed when it was recorded', () => {
    const original = withDeployment(configOf(1));
    kubectl(original, 'logs no-such-pod');
    play(original, 1);
    const saved = original.save();
    expect(saved.failed).toEqual([1]);
    changeSimulator();
    expect(reopen(saved).divergence).toBeUndefined();
  });
});

describe('a replay reports', () => {
  function savedWithLogs(config: WorldConfig): SavedSession {
    const host = withDeployment(config);
    kubectl(host, `logs ${podNames(host)[0]}`);
    play(host, 1);
    return host.save();
  }

  it('a format 1 command whose pod has another name', () => {
    const { format: _, ...config } = configOf(3);
    // Sessions of format 1 have no system pods.
    const { failed: _failed, ...saved } = savedWithLogs({ ...config, addons: ['metrics-server', 'cloud-controller-manager'] });
    expect(saved.version).toBe(1);
    changeSimulator();
    expect(reopen(saved).divergence).toEqual({ skipped: 0, missed: 1 });
  });

  it('a format 2 command whose pod has another name', () => {
    const saved = savedWithLogs(configOf(3));
    expect(saved.version).toBe(2);
    expect(reopen({ ...saved, config: { ...saved.config, seed: 2 } }).divergence).toEqual({ skipped: 0, missed: 1 });
  });
});

describe('generated values in format 2', () => {
  it('do not depend on other workloads, dry runs or rejected requests', () => {
    const host = new WorldHost(configOf(3));
    kubectl(host, 'create deployment web --image=nginx:1.27 --dry-run=server');
    kubectl(host, 'create deployment web --image=nginx:1.27 --replicas=-1');
    kubectl(host, 'create deployment other --image=nginx:1.27 --replicas=0');
    play(host, 1);
    kubectl(host, 'create deployment web --image=nginx:1.27 --replicas=3');
    play(host, 15);
    expect(generatedValues(host)).toEqual(expect.arrayContaining([...generatedValues(withDeployment(configOf(3)))]));
  });

  it('differ for an object that is created again, also after the API server restarts', () => {
    const host = new WorldHost(configOf(1));
    const uids = [0, 1].flatMap(() => {
      kubectl(host, 'create configmap settings');
      play(host, 1);
      const uid = kubectlLines(host, 'get', 'configmap', 'settings', '-o', 'jsonpath={.metadata.uid}');
      kubectl(host, 'delete configmap settings');
      play(host, 1);
      submitInput(host, { type: 'componentStop', component: 'kube-apiserver' });
      play(host, 1);
      submitInput(host, { type: 'componentStart', component: 'kube-apiserver' });
      play(host, 5);
      return uid;
    });
    expect(new Set(uids).size).toBe(2);
  });

  it('are used after a format 1 cluster is reset', () => {
    const { seed, nodes } = configOf(5, 7);
    expect(withCurrentDefaults({ seed, nodes, options: {} })).toEqual(configOf(5, 7));
  });

  it('are used after a cluster of an earlier numbered behaviour version is reset', () => {
    expect(withCurrentDefaults(withBehavior(configOf(5, 7), 5))).toEqual(configOf(5, 7));
  });
});
