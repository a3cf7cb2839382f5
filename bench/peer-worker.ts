// Runs a rollout in @ngrok/webernetes, the most similar in-browser Kubernetes. It is bundled and run as a Web Worker.
import * as peer from '@ngrok/webernetes';

const REPLICAS = 300;
const NODES = 3;
const POLL_MS = 100;
const LIMIT_MS = 300_000;

/** An image whose container runs and does nothing. */
class Idle extends peer.BaseImage {
  static readonly imageName = 'idle';
  static readonly imageVersion = '1.0';
  readonly defaultCommand = ['idle'];

  override exec(context: peer.ProcessContext): Promise<number> {
    return context.waitUntilKilled();
  }
}

function deployment(): Parameters<peer.Cluster['apply']>[0] {
  const labels = { app: 'web' };
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'web', namespace: 'default' },
      spec: {
        replicas: REPLICAS,
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { containers: [{ name: 'main', image: 'idle:1.0' }] } },
      },
    },
  ];
}

const cluster = new peer.Cluster({ nodes: NODES });

async function boot(): Promise<void> {
  cluster.registerImage(Idle);
  await cluster.init();
}

async function rollOut(): Promise<void> {
  const deadlineMs = Date.now() + LIMIT_MS;
  await cluster.apply(deployment());
  for (;;) {
    const { status } = await cluster.api.appsv1.readNamespacedDeployment({ name: 'web', namespace: 'default' });
    if (status?.readyReplicas === REPLICAS) return;
    if (Date.now() > deadlineMs) throw new Error(`only ${status?.readyReplicas ?? 0} pods are Ready after ${LIMIT_MS / 1000} s`);
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

self.addEventListener('message', ({ data }: MessageEvent<{ readonly command: 'boot' | 'rollOut' }>) => {
  (data.command === 'boot' ? boot() : rollOut()).then(() => self.postMessage({ reply: true }), reportError);
});
