// Serves metrics.k8s.io to a real API server, as an aggregated API on loopback. The values come from the scenario's fake metrics actor.
import { once } from 'node:events';
import { type Server, createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Authority } from '#server/pki.ts';
import type { ApiRequest } from '#sim/wire/api.ts';
import { requestSpec } from '#testing/parity/controllers/rest.ts';
import type { Answer } from '#testing/parity/controllers/scenario-cluster.ts';
import type { ControlPlane } from '../../real/control-plane.ts';

const GROUP = 'metrics.k8s.io';
const VERSION = 'v1beta1';
const ROOT = `/apis/${GROUP}/${VERSION}`;
const SERVICE = { namespace: 'kube-system', name: 'fake-metrics' };
const DISCOVERY = {
  kind: 'APIResourceList',
  apiVersion: 'v1',
  groupVersion: `${GROUP}/${VERSION}`,
  resources: [{ name: 'pods', singularName: '', namespaced: true, kind: 'PodMetrics', verbs: ['get', 'list'] }],
};
const REGISTER_LIMIT_MS = 60_000;
const POLL_MS = 250;

type MetricsSource = (request: ApiRequest) => Promise<Answer>;

async function answer(path: string, source: MetricsSource): Promise<Answer> {
  if (path.split('?')[0] === ROOT) return { code: 200, body: DISCOVERY };
  if (!path.startsWith(`${ROOT}/namespaces/`)) return { code: 404, body: {} };

  const { gvr, ...spec } = requestSpec({ method: 'GET', path });
  return source({ type: 'api-request', requestId: 0, credentials: { user: '', groups: [] }, userAgent: '', ...gvr, ...spec });
}

async function register(plane: ControlPlane, port: number): Promise<void> {
  await plane.send('POST', `/api/v1/namespaces/${SERVICE.namespace}/services`, {
    metadata: SERVICE,
    spec: { type: 'ExternalName', externalName: 'localhost' },
  });
  await plane.send('POST', '/apis/apiregistration.k8s.io/v1/apiservices', {
    metadata: { name: `${VERSION}.${GROUP}` },
    spec: {
      group: GROUP,
      version: VERSION,
      service: { ...SERVICE, port },
      insecureSkipTLSVerify: true,
      groupPriorityMinimum: 100,
      versionPriority: 100,
    },
  });

  const deadline = Date.now() + REGISTER_LIMIT_MS;
  while (!(await fetch(plane.adminUrl + ROOT)).ok) {
    if (Date.now() > deadline) throw new Error(`the API server does not serve ${GROUP}`);
    await sleep(POLL_MS);
  }
}

/** Starts the server and registers it with the control plane. The caller closes it. */
export async function serveMetrics(plane: ControlPlane, source: MetricsSource): Promise<Server> {
  const { certificate, key } = await (await Authority.create()).issueServing(['localhost']);
  const server = createServer({ cert: certificate, key }, (request, response) => {
    answer(request.url ?? '', source).then(
      ({ code, body }) => response.writeHead(code, { 'Content-Type': 'application/json' }).end(JSON.stringify(body)),
      () => response.writeHead(503).end(),
    );
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');

  await register(plane, (server.address() as AddressInfo).port);
  return server;
}
