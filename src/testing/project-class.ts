// Students' projects and a learning platform's export of them, for tests and benchmarks.
import { strToU8, zipSync } from 'fflate';

const RESOURCES = 'resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 1Gi}}';

const namespace = (name: string): string => `apiVersion: v1\nkind: Namespace\nmetadata:\n  name: ${name}\n`;

const service = (space: string, name: string, port: number): string => `apiVersion: v1
kind: Service
metadata: {name: ${name}, namespace: ${space}}
spec:
  selector: {app: ${name}}
  ports: [{port: ${port}}]
`;

const api = (space: string): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
  namespace: ${space}
spec:
  replicas: 2
  selector:
    matchLabels: {app: api}
  template:
    metadata:
      labels: {app: api}
    spec:
      containers:
        - name: api
          image: ${space}/api:v1
          ports: [{containerPort: 8080}]
          envFrom: [{configMapRef: {name: settings}}]
          env:
            - name: DB_PASSWORD
              valueFrom: {secretKeyRef: {name: login, key: password}}
          ${RESOURCES}
          readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 2}
          livenessProbe: {httpGet: {path: /, port: 8080}, initialDelaySeconds: 30}
          lifecycle: {preStop: {sleep: {seconds: 5}}}
---
${service(space, 'api', 8080)}`;

const database = (space: string): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: db
  namespace: ${space}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      containers:
        - name: postgres
          image: postgres:16
          env:
            - name: POSTGRES_PASSWORD
              valueFrom: {secretKeyRef: {name: login, key: password}}
            - {name: PGDATA, value: /var/lib/postgresql/data/files}
          ${RESOURCES}
          readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 2}
          livenessProbe: {tcpSocket: {port: 5432}, initialDelaySeconds: 30}
          volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: data}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: ${space}}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
---
${service(space, 'db', 5432)}`;

const settings = (space: string): string => `apiVersion: v1
kind: ConfigMap
metadata: {name: settings, namespace: ${space}}
data:
  DB_HOST: db
  DB_USER: postgres
`;

const secret = (space: string): string => `apiVersion: v1
kind: Secret
metadata: {name: login, namespace: ${space}}
stringData: {password: walnut}
`;

const ingress = (space: string): string => `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: site, namespace: ${space}}
spec:
  ingressClassName: nginx
  rules:
    - http:
        paths: [{path: /, pathType: Prefix, backend: {service: {name: api, port: {number: 8080}}}}]
`;

const autoscaler = (space: string): string => `apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: api, namespace: ${space}}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: api}
  minReplicas: 2
  maxReplicas: 4
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}]
`;

const policy = (space: string): string => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db, namespace: ${space}}
spec:
  podSelector: {matchLabels: {app: db}}
  ingress: [{from: [{podSelector: {matchLabels: {app: api}}}]}]
`;

export type ProjectTexts = Readonly<Record<string, string>>;

/** Meets every item of the default rubric. The namespace's file sorts after the objects in it. */
export function soundProject(space = 'shop'): ProjectTexts {
  const writers = { api, autoscaler, database, ingress, namespace, policy, secret, settings };
  return Object.fromEntries(Object.entries(writers).map(([name, write]) => [`k8s/${name}.yaml`, write(space)]));
}

export function edited(project: ProjectTexts, file: string, from: string | RegExp, to: string): ProjectTexts {
  const text = project[file]?.replace(from, to);
  if (text === undefined || text === project[file]) throw new Error(`${file} lacks ${from}`);
  return { ...project, [file]: text };
}

/** Of every three projects, one is sound, one lacks a readiness probe, and one keeps its data in an emptyDir. */
export function studentProject(index: number): ProjectTexts {
  const sound = soundProject(`shop${index}`);
  if (index % 3 === 1) return edited(sound, 'k8s/api.yaml', / +readinessProbe.*\n/, '');
  return index % 3 === 2 ? edited(sound, 'k8s/database.yaml', /persistentVolumeClaim: .*/, 'emptyDir: {}') : sound;
}

export function zipOf(files: Readonly<Record<string, string | Uint8Array>>): Uint8Array<ArrayBuffer> {
  const entries = Object.entries(files).map(([name, content]) => [name, typeof content === 'string' ? strToU8(content) : content] as const);
  return new Uint8Array(zipSync(Object.fromEntries(entries)));
}

/** Has one ZIP archive for each student, named as Canvas does. */
export function projectsExport(students: number): Buffer {
  const uploads = Array.from(
    { length: students },
    (_, index) => [`student${index}_${100 + index}_${900 + index}_shop.zip`, zipOf(studentProject(index))] as const,
  );
  return Buffer.from(zipOf(Object.fromEntries(uploads)));
}
