// Students' projects, and a learning platform's export of them.
import { strToU8, zipSync } from 'fflate';

interface Slips {
  /** The host that the API's source calls. The database's Service is `poll-db`. */
  readonly databaseHost?: string;
  readonly keepsData?: boolean;
}

const service = (name: string, port: number, type = 'ClusterIP'): string => `apiVersion: v1
kind: Service
metadata: {name: ${name}, namespace: poll}
spec:
  type: ${type}
  selector: {app: ${name}}
  ports: [{port: ${port}}]
`;

const deployment = (name: string, replicas: number, port: number, image: string, rest = ''): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}, namespace: poll}
spec:
  replicas: ${replicas}
  strategy: {type: ${replicas > 1 ? 'RollingUpdate' : 'Recreate'}}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata:
      labels: {app: ${name}}
    spec:
      containers:
        - name: main
          image: ${image}
          ports: [{containerPort: ${port}}]
          envFrom: [{secretRef: {name: login}}]
          readinessProbe: {tcpSocket: {port: ${port}}}
          livenessProbe: {tcpSocket: {port: ${port}}, initialDelaySeconds: 30}
${rest}`;

const DATA = `          volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data, subPath: data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: poll}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
`;

/** An API and its database, by path. It has probes and a Secret, but no requests, ConfigMap, Ingress, autoscaler or NetworkPolicy. */
export function pollProject({ databaseHost = 'poll-db', keepsData = true }: Slips = {}): Readonly<Record<string, string>> {
  return {
    'poll/k8s/0-namespace.yaml': 'apiVersion: v1\nkind: Namespace\nmetadata: {name: poll}\n',
    'poll/k8s/api.yaml': `${deployment('poll-api', 2, 8080, 'team/poll-api:v1')}---\n${service('poll-api', 8080, 'NodePort')}`,
    'poll/k8s/db.yaml': `${deployment('poll-db', 1, 5432, 'postgres:17', keepsData ? DATA : '')}---\n${service('poll-db', 5432)}`,
    'poll/k8s/secret.yaml': 'apiVersion: v1\nkind: Secret\nmetadata: {name: login, namespace: poll}\nstringData: {POSTGRES_PASSWORD: pw}\n',
    'poll/poll-api/Dockerfile': 'FROM python:3.13\nCOPY app.py .\n',
    'poll/poll-api/app.py': `votes = connect("postgres://${databaseHost}:5432/postgres")\nprint("my own idea")\n`,
    'poll/poll-api/.env': 'API_TOKEN=walnut\n',
  };
}

export function zipOf(files: Readonly<Record<string, string | Uint8Array>>): Buffer<ArrayBuffer> {
  const entries = Object.entries(files).map(([path, content]) => [path, typeof content === 'string' ? strToU8(content) : content] as const);
  return Buffer.from(zipSync(Object.fromEntries(entries)));
}

/** Has a ZIP for each student. Every third project loses its data. */
export function projectExport(students: number): Buffer<ArrayBuffer> {
  const archives = Array.from({ length: students }, (_, index) => [
    `${20230001 + index}-Student.zip`,
    zipOf(pollProject({ keepsData: index % 3 !== 2 })),
  ]);
  return zipOf(Object.fromEntries(archives));
}
