// Generates a project, other tabs and commands in which every private value begins with `PRIVATE`.
import { Prng } from '#lib/base/prng.ts';

export const MARK = 'PRIVATE';

export interface PrivateProject {
  /** The editor's tabs. Those of the project are in `shop`. */
  readonly files: Readonly<Record<string, string>>;
  /** The lines that deploy it, for the page's terminal. */
  readonly commands: readonly string[];
}

type Part = (value: () => string, password: string) => PrivateProject;

const base64 = (text: string): string => Buffer.from(text).toString('base64');

const deployment = (name: string, image: string, container: string, pod = ''): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${name === 'db' ? 1 : 2}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers:
        - name: ${name}
          image: ${image}
          ${container}
      ${pod}
---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {selector: {app: ${name}}, ports: [{port: ${name === 'db' ? 5432 : 80}}]}
`;

const secret = (name: string, data: string): string => `apiVersion: v1\nkind: Secret\nmetadata: {name: ${name}}\n${data}\n`;
const DATABASE = deployment('db', 'postgres:16', 'envFrom: [{secretRef: {name: login}}]');
const APPLY_DATABASE = 'kubectl apply -f shop/db/';

/** The ways in which a database gets its password. */
const DATABASES: readonly Part[] = [
  (_, password) => ({
    files: {
      'shop/db/db.yaml': DATABASE,
      'shop/db/login.yaml': secret('login', `data:\n  POSTGRES_PASSWORD: ${base64(password)} # ${password}`),
    },
    commands: [APPLY_DATABASE],
  }),
  (value, password) => ({
    files: {
      'shop/db/db.yaml': DATABASE,
      'shop/db/kustomization.yaml': 'resources: [db.yaml]\nsecretGenerator:\n  - name: login\n    envs: [.env]\n    files: [site.key]\n',
      'shop/db/.env': `# ${value()}\nPOSTGRES_PASSWORD=${password}\nSTRIPE=${value()}\n`,
      'shop/db/site.key': `${value()}\n${value()}\n`,
    },
    commands: ['kubectl apply -k shop/db'],
  }),
  (value, password) => ({
    files: {
      'shop/db/db.yaml': DATABASE,
      'shop/licence.txt': value(),
      'shop/deploy.sh': `# ${value()}\nkubectl create secret generic login --from-literal=POSTGRES_PASSWORD='${password}' --from-file=shop/licence.txt\n${APPLY_DATABASE}\n`,
    },
    commands: ['sh shop/deploy.sh'],
  }),
  (_, password) => ({
    files: { 'shop/db/db.yaml': deployment('db', 'postgres:16', `env: [{name: POSTGRES_PASSWORD, value: '${password}'}]`) },
    commands: [APPLY_DATABASE],
  }),
  (value, password) => ({
    files: {
      'shop/db/Chart.yaml': 'apiVersion: v2\nname: db\nversion: 1.0.0\n',
      'shop/db/values.yaml': `mail:\n  account: ${value()}\nphrase: ""\n`,
      'shop/db/values-prod.yaml': `phrase: ${value()}\n`,
      'shop/db/NOTES.md': value(),
      'shop/db/templates/db.yaml': DATABASE,
      'shop/db/templates/login.yaml': secret(
        'login',
        'data:\n  POSTGRES_PASSWORD: {{ .Values.phrase | b64enc }}\n  MAIL: {{ .Values.mail.account | b64enc }}',
      ),
    },
    commands: [`helm install db shop/db --set phrase=${password}`],
  }),
];

/** The ways in which a client gets the same password. */
const CLIENTS: readonly Part[] = [
  (value, password) => ({
    files: {
      'shop/api/api.yaml': deployment(
        'api',
        'shop-api:v1',
        `env: [{name: DATABASE_URL, value: 'postgres://postgres:${password}@db/postgres'}]`,
      ),
      'shop/api/src/Dockerfile': `FROM python:3.13\nENV API_TOKEN=${value()}\nCOPY . .\nCMD ["python", "app.py"]\n`,
      'shop/api/src/app.py': `import os\nfrom shop import serve\n\nserve(os.environ["DATABASE_URL"], idea="${value()}")\n`,
    },
    commands: ['docker build -t shop-api:v1 shop/api/src', 'kind load docker-image shop-api:v1', 'kubectl apply -f shop/api/'],
  }),
  (value, password) => ({
    files: {
      'shop/api/api.yaml': deployment(
        'api',
        'example/api:1',
        'envFrom: [{secretRef: {name: api}}]',
        'imagePullSecrets: [{name: registry}]',
      ),
      'shop/api/secret.yaml': secret(
        'api',
        `stringData: {DB_HOST: db, DB_USER: postgres, DB_PASSWORD: '${password}', WEBHOOK: 'https://hooks.example.com/${value()}'}`,
      ),
    },
    commands: [
      `kubectl create secret docker-registry registry --docker-username=me --docker-password=${value()}`,
      'kubectl apply -f shop/api/',
    ],
  }),
];

const DATABASE_POD = '$(kubectl get pods -l app=db -o name)';

export function privateProject(seed: number): PrivateProject {
  const random = Prng.keyed(seed, 'private project');
  const value = (): string => `${MARK}${['-', '_', 'x'][random.below(3)]}${random.uint32().toString(36)}`;
  // Every third password is also the name of the image and of its user.
  const password = seed % 3 === 0 ? 'postgres' : value();
  const parts = [DATABASES[seed % DATABASES.length], CLIENTS[seed % CLIENTS.length]].flatMap((part) => part?.(value, password) ?? []);

  const tabs = {
    'notes.txt': value(),
    config: `apiVersion: v1\nkind: Config\nclusters: []\nusers: [{name: me, user: {token: ${value()}}}]\n`,
    'shop/prod/secret.yaml': secret('bank', `stringData: {account: ${value()}}`),
  };
  const later = [
    'kubectl rollout status deployment/db',
    `kubectl exec ${DATABASE_POD} -- env PGPASSWORD=${password} pg_isready -U postgres`,
    `kubectl annotate ${DATABASE_POD} seen=yes`,
    `kubectl delete $(kubectl get pods -l app=api -o name | head -1)`,
    'kubectl rollout status deployment/api',
  ];
  return {
    files: Object.assign(tabs, ...parts.map(({ files }) => files)) as PrivateProject['files'],
    commands: [...parts.flatMap(({ commands }) => commands), ...later],
  };
}

/** Returns the marked values in a text, also those in base64 at any depth and at any offset. */
export function marksIn(text: string, depth = 3): readonly string[] {
  const found = text.match(new RegExp(String.raw`${MARK}(?! KEY)[\w-]*`, 'g')) ?? [];
  const encoded = depth > 0 ? (text.match(/[A-Za-z\d+/]{8,}/g) ?? []) : [];
  const decoded = encoded.flatMap((word) => [0, 1, 2, 3].map((start) => Buffer.from(word.slice(start), 'base64').toString('latin1')));
  return decoded.length > 0 ? [...found, ...marksIn(decoded.join('\n'), depth - 1)] : found;
}
