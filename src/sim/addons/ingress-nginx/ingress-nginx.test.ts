// Tests ingress-nginx by installing its manifest and sending requests from outside the cluster.
import { describe, expect, it } from 'vitest';
import { ingressNginx } from '#lib/catalog/addons/ingress-nginx.ts';
import { STAND_IN_OPTIONS } from '#lib/catalog/images/option.ts';
import { TestCluster } from '#testing/clusters.ts';
import type { Ingress } from '../../api/generated/types.ts';
import { hashWorld } from '../../kernel/hash.ts';

const app = (name: string, replicas = 1): string => `---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: main, image: traefik/whoami, ports: [{name: http, containerPort: 80}]}]}
---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {selector: {app: ${name}}, ports: [{name: web, port: 8080, targetPort: http}]}
`;

const to = (path: string, pathType: string, service: string, port = 'name: web'): string =>
  `{path: "${path}", pathType: ${pathType}, backend: {service: {name: ${service}, port: {${port}}}}}`;
const ingress = (name: string, host: string, paths: readonly string[], more = 'ingressClassName: nginx', annotations = ''): string => `---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: ${name}, annotations: {${annotations}}}
spec: {${more}, rules: [{host: "${host}", http: {paths: [${paths.join(', ')}]}}]}
`;

/** The first load balancer IP that the cloud assigns. */
const ADDRESS = '203.0.113.2';

function clusterWithIngress(manifest: string): TestCluster {
  const cluster = new TestCluster(1, 3, undefined, ['cloud-controller-manager']);
  cluster.apply(ingressNginx.text);
  cluster.apply(app('shop', 2) + app('blog') + app('gone', 0) + manifest);
  cluster.run(40);
  return cluster;
}

/** Returns the name of the app that responded, or the status of nginx's own response. */
function responderOf(cluster: TestCluster, url: string, ...args: readonly string[]): string {
  const { host, pathname } = new URL(url);
  const { stdout } = cluster.curl(`http://${ADDRESS}${pathname}`, '-H', `Host: ${host}`, '-w', '%{http_code}', ...args);
  return /^Hostname: (\w+)-/.exec(stdout)?.[1] ?? stdout.slice(-3);
}

const certgen = (task: string, args: string): string => `---
apiVersion: batch/v1
kind: Job
metadata: {name: ${task}, namespace: ingress-nginx}
spec:
  template:
    spec:
      serviceAccountName: ingress-nginx
      restartPolicy: OnFailure
      containers: [{name: ${task}, image: registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.9, args: [${task}, --namespace=ingress-nginx, ${args}]}]
`;
/** The upstream manifest also installs this admission webhook, which validates Ingresses. */
const WEBHOOK = `---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: ingress-nginx-admission}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: ingress-nginx, namespace: ingress-nginx}]
${certgen('create', '--secret-name=admission')}${certgen('patch', '--webhook-name=admission')}---
apiVersion: v1
kind: Service
metadata: {name: admission, namespace: ingress-nginx}
spec: {selector: {app.kubernetes.io/name: ingress-nginx}, ports: [{port: 443, targetPort: 8443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: admission}
webhooks:
  - name: validate.nginx.ingress.kubernetes.io
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig: {service: {name: admission, namespace: ingress-nginx, path: /networking/v1/ingresses}}
    rules: [{apiGroups: [networking.k8s.io], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [ingresses]}]
`;

describe('ingress-nginx', () => {
  it('routes requests by host and path', () => {
    const cluster = clusterWithIngress(
      ingress('web', 'example.com', [
        to('/', 'Prefix', 'shop'),
        to('/blog', 'Prefix', 'blog', 'number: 8080'),
        to('/blog/old', 'Exact', 'gone'),
        to('/none', 'Prefix', 'nobody'),
        to('/im', 'ImplementationSpecific', 'blog'),
      ]) + ingress('all', '*.blog.example.com', [to('/a', 'Prefix', 'blog')]),
    );
    const answers = (urls: readonly string[]): readonly string[] => urls.map((url) => responderOf(cluster, url));
    expect(answers(['http://example.com/', 'http://example.com/blogs', 'http://example.com/blog', 'http://example.com/blog/a'])).toEqual([
      'shop',
      'shop',
      'blog',
      'blog',
    ]);
    expect(answers(['http://example.com/blog/old', 'http://example.com/blog/old/er', 'http://example.com/none'])).toEqual([
      '503',
      'blog',
      '503',
    ]);
    expect(answers(['http://example.com/images', 'http://me.blog.example.com/a', 'http://me.blog.example.com/b'])).toEqual([
      'blog',
      'blog',
      '404',
    ]);
    expect(cluster.curl(ADDRESS).stdout).toContain('<center><h1>404 Not Found</h1></center>\r\n<hr><center>nginx</center>');
    expect(cluster.curl(ADDRESS, '-H', 'Host: example.com').stdout).toMatch(/X-Forwarded-For: 172.18.0.1\n/);
    expect(cluster.kubectl(['logs', '-n', 'ingress-nginx', 'deploy/ingress-nginx-controller']).stdout).toMatch(
      /\n172.18.0.1 - - \[.*\] "GET \/blog HTTP\/1.1" 200 \d+ "-" "curl\/.*" \d+ 0\.\d{3} \[default-blog-8080\] \[\] 10\.244\.\d+\.\d+:80 \d+ 0\.\d{3} 200 [0-9a-f]{32}\n/,
    );
  });

  it('serves only its own class, and publishes its address in the Ingress status', () => {
    const paths = [to('/', 'Prefix', 'shop')];
    const cluster = clusterWithIngress(
      ingress('web', 'web.example', paths) +
        ingress('other', 'other.example', paths, 'ingressClassName: traefik') +
        ingress('none', 'none.example', paths, 'defaultBackend: {service: {name: blog, port: {name: web}}}') +
        ingress('old', 'old.example', paths, 'tls: []', 'kubernetes.io/ingress.class: nginx'),
    );
    cluster.run(60);
    const stored = cluster.stored<Ingress>('ingress');
    expect(stored.map(({ metadata, status }) => [metadata.name, status?.loadBalancer?.ingress?.[0]?.ip])).toEqual([
      ['none', undefined],
      ['old', ADDRESS],
      ['other', undefined],
      ['web', ADDRESS],
    ]);
    expect(['web', 'other', 'none', 'old'].map((host) => responderOf(cluster, `http://${host}.example/`))).toEqual([
      'shop',
      '404',
      '404',
      'shop',
    ]);
    expect(cluster.kubectl(['describe', 'ingress', 'web']).stdout).toMatch(
      /Normal +Sync +\S+( \(x2 over \S+\))? +nginx-ingress-controller +Scheduled for sync/,
    );
  });

  it('rewrites paths, uses the default backend and redirects TLS hosts to HTTPS', () => {
    const rewrite = '"nginx.ingress.kubernetes.io/rewrite-target": "/$2"';
    const cluster = clusterWithIngress(
      ingress('cut', 'cut.example', [to('/api(/|$)(.*)', 'ImplementationSpecific', 'shop')], 'ingressClassName: nginx', rewrite) +
        ingress('safe', 'safe.example', [to('/', 'Prefix', 'shop')], 'ingressClassName: nginx, tls: [{hosts: [safe.example]}]') +
        ingress(
          'rest',
          'rest.example',
          [to('/shop', 'Prefix', 'shop')],
          'ingressClassName: nginx, defaultBackend: {service: {name: blog, port: {name: web}}}',
        ),
    );
    expect(cluster.curl(`${ADDRESS}/api/v1/x?y=1`, '-H', 'Host: cut.example').stdout).toContain(
      '\nGET /v1/x?y=1 HTTP/1.1\nHost: cut.example\n',
    );
    expect([responderOf(cluster, 'http://rest.example/a'), responderOf(cluster, 'http://rest.example/shop')]).toEqual(['blog', 'shop']);
    expect(cluster.curl('-i', ADDRESS, '-H', 'Host: safe.example').stdout).toMatch(
      /^HTTP\/1.1 308 Permanent Redirect\r\n(.*\r\n)*Location: https:\/\/safe.example\/\r\n/,
    );
    const secure = [`https://safe.example/`, '--resolve', `safe.example:443:${ADDRESS}`];
    expect(cluster.curl(...secure).exitCode).toBe(60);
    expect(cluster.curl('-k', ...secure).stdout).toContain('X-Forwarded-Proto: https');
  });

  it('serves its webhook once running, with a certificate created by two Jobs', () => {
    const cluster = new TestCluster(1, 3, undefined, ['cloud-controller-manager']);
    cluster.apply(ingressNginx.text + WEBHOOK);
    const web = ingress('web', 'web.example', [to('/', 'Prefix', 'shop')]);
    expect(cluster.apply(web).stderr).toMatch(/failed calling webhook "validate.nginx.ingress.kubernetes.io".*connection refused/);
    cluster.run(40);
    expect(cluster.apply(web).stdout).toBe('ingress.networking.k8s.io/web created\n');
    expect(cluster.stored('secrets/ingress-nginx').map(({ metadata }) => metadata.name)).toEqual(['admission']);
    const trusted = ['get', 'validatingwebhookconfigurations', 'admission', '-o', 'jsonpath={.webhooks[*].clientConfig.caBundle}'];
    expect(cluster.kubectl(trusted).stdout).toMatch(/^LS0t/);
  });

  it('tracks endpoint changes, and restarts after it is killed', () => {
    const cluster = clusterWithIngress(ingress('web', 'web.example', [to('/', 'Prefix', 'gone')]));
    expect(responderOf(cluster, 'http://web.example/')).toBe('503');
    cluster.kubectl(['scale', 'deployment', 'gone', '--replicas=1']);
    cluster.run(10);
    expect(responderOf(cluster, 'http://web.example/')).toBe('gone');
    cluster.kubectl(['delete', 'pods', '-n', 'ingress-nginx', '--all', '--wait=false']);
    cluster.run(40);
    expect(responderOf(cluster, 'http://web.example/')).toBe('gone');
    const { session } = cluster;
    const untilUs = session.kernel.nowUs;
    const want = hashWorld(session.kernel.checkpoint());
    session.seek(Math.floor(session.position / 2));
    session.runUntil(untilUs);
    expect(hashWorld(session.kernel.checkpoint())).toBe(want);
  });
});

it.each([
  'someone/ingress-nginx-controller',
  'someone/google-containers.ingress-nginx.controller',
  'harbor.school.cn/ingress-nginx/controller',
])('routes requests under the name %s', (copy) => {
  const cluster = new TestCluster(1, 1, undefined, ['cloud-controller-manager'], STAND_IN_OPTIONS);
  cluster.apply(ingressNginx.text.replace('registry.k8s.io/ingress-nginx/controller', copy));
  cluster.apply(app('shop') + ingress('site', 'shop.example', [to('/', 'Prefix', 'shop')]));
  cluster.run(40);

  expect(responderOf(cluster, 'http://shop.example/')).toBe('shop');
  expect(responderOf(cluster, 'http://other.example/')).toBe('404');
});
