// Sound files that are not API objects, each with the command or the function that reads it.
import { buildsInFiles } from '#app/project/images/builds.ts';
import type { FileText } from '#protocol/index.ts';
import { parseProxyConfig } from '#sim/addons/kube-proxy/config.ts';
import { readPastedNodes } from '#worker/queries/node-table/paste/index.ts';
import { configurationAnswer } from '#worker/queries/scheduling/configuration.ts';

const MOST_ALLOCATED = `apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
  - schedulerName: default-scheduler
    pluginConfig:
      - name: NodeResourcesFit
        args:
          scoringStrategy:
            type: MostAllocated
            resources:
              - name: cpu
                weight: 1
              - name: memory
                weight: 1
`;

export interface CommandFile extends FileText {
  readonly command: string;
}

export const KUSTOMIZATION: CommandFile = {
  name: 'prod/kustomization.yaml',
  command: 'kubectl kustomize prod',
  text: `resources:
  - web.yaml
namespace: prod
namePrefix: prod-
commonAnnotations:
  owner: shop
labels:
  - pairs:
      env: prod
    includeSelectors: true
images:
  - name: nginx
    newTag: "1.28"
replicas:
  - name: web
    count: 3
configMapGenerator:
  - name: settings
    literals:
      - COLOR=blue
patches:
  - path: pause.yaml
    target:
      kind: Deployment
replacements:
  - source:
      kind: ConfigMap
    targets:
      - select:
          kind: Deployment
        fieldPaths:
          - metadata.labels.env
`,
};

export const CHART: CommandFile = {
  name: 'shop/Chart.yaml',
  command: 'helm install shop ./shop --dry-run',
  text: `apiVersion: v2
name: shop
version: 1.0.0
keywords:
  - web
maintainers:
  - name: Mei
    email: mei@example.com
annotations:
  team: blue
`,
};

export const VALUES: CommandFile = {
  name: 'shop/values.yaml',
  command: 'helm template shop ./shop',
  text: 'image:\n  name: nginx\n  tag: "1.28"\nports:\n  - 80\n',
};

export const KUBECONFIG: CommandFile = {
  name: 'config.yaml',
  command: 'kubectl get pods --kubeconfig config.yaml',
  text: `apiVersion: v1
kind: Config
clusters:
  - name: lab
    cluster:
      server: https://wheelhouse:6443
users:
  - name: mei
    user:
      token: abc
contexts:
  - name: lab
    context:
      cluster: lab
      user: mei
      namespace: team
current-context: lab
`,
};

export const COMMAND_FILES: readonly CommandFile[] = [
  KUSTOMIZATION,
  CHART,
  VALUES,
  KUBECONFIG,
  { ...KUSTOMIZATION, name: 'prod/pause.yaml', text: '- op: add\n  path: /spec/paused\n  value: true\n' },
  {
    ...KUSTOMIZATION,
    name: 'prod/web.yaml',
    text: `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  template:
    spec:
      containers:
        - name: web
          image: nginx:1.27
`,
  },
];

export const COMPOSE: FileText = {
  name: 'shop/compose.yaml',
  text: 'services:\n  web:\n    image: shop/web\n    build:\n      context: web\n    ports:\n      - "80:80"\n',
};

/** No command reads these files. */
export const OTHER_FILES: readonly (FileText & { readonly read: (text: string) => unknown })[] = [
  { ...COMPOSE, read: (text) => buildsInFiles([{ ...COMPOSE, text }]) },
  {
    name: 'skaffold.yaml',
    text: 'apiVersion: skaffold/v4beta1\nbuild:\n  artifacts:\n    - image: shop/web\n      context: web\n',
    read: (text) => buildsInFiles([{ name: 'shop/skaffold.yaml', text }]),
  },
  {
    name: 'kind.yaml',
    text: 'kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\nnodes:\n  - role: control-plane\n  - role: worker\n    labels:\n      disk: ssd\n',
    read: readPastedNodes,
  },
  { name: 'scheduler.yaml', text: MOST_ALLOCATED, read: configurationAnswer },
  { name: 'kube-proxy.yaml', text: 'mode: ipvs\nipvs:\n  scheduler: rr\n  minSyncPeriod: 1s\n', read: parseProxyConfig },
];
