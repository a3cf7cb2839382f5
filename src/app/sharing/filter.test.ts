import { describe, expect, test } from 'vitest';
import { commandLineOf } from '#app/state/command-line.ts';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import type { CommandLine, SavedSession, UserInput } from '#protocol/index.ts';
import { filesOf } from '#testing/open-project.ts';
import { reportOf } from './bug-report.ts';
import { DEFAULT_CHOICES } from './choices.ts';
import { Filter, commandsOf } from './filter.ts';

const base64 = (text: string) => Buffer.from(text).toString('base64');
const sessionOf = (...inputs: readonly UserInput[]): SavedSession => ({
  version: 2,
  config: DEFAULT_CONFIG,
  inputs: inputs.map((input) => ({ position: 0, atUs: 0, input })),
  position: 0,
  nowUs: 0,
});

/** A command that has been given all of these files. */
const command = (line: string, texts: Record<string, string> = {}): UserInput => ({
  ...commandLineOf(line),
  type: 'kubectl',
  files: filesOf(texts),
});
const filtered = (session: SavedSession, choices = DEFAULT_CHOICES) => new Filter({ session, files: [] }, choices).result();
const sent = (...inputs: readonly UserInput[]): readonly CommandLine[] => commandsOf(filtered(sessionOf(...inputs)).session);
const applied = (text: string) => sent(command('kubectl apply -f a.yaml', { 'a.yaml': text }))[0]!.files[0]!.text;
const textsOf = ({ files }: CommandLine) => Object.fromEntries(files.map(({ name, text }) => [name, text]));

const secret = (fields: string) => `apiVersion: v1\nkind: Secret\nmetadata:\n  name: login\n${fields}\n`;
const settings = (fields: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\ndata:\n${fields}\n`;
const container = (fields: string) =>
  `apiVersion: v1\nkind: Pod\nmetadata:\n  name: db\nspec:\n  containers:\n    - name: db\n      image: postgres:16\n      ${fields}\n`;
const KEY = '-----BEGIN PRIVATE KEY-----\nMIIEvQIBADANBgkqhkiG9w0B\nAQEFAASCBKcwggSj\n-----END PRIVATE KEY-----\n';

describe('a password that is an ordinary word', () => {
  test.each([
    secret('stringData:\n  password: VALUE'),
    secret('stringData: {stripe: "VALUE"}'),
    secret("stringData:\n  a: 'VALUE' # VALUE"),
    secret('stringData:\n  url: postgres://postgres:VALUE@db:5432/db?sslmode=disable'),
    secret('stringData:\n  app.properties: |\n    db.host=db\n    db.password=VALUE\n'),
    secret('stringData:\n  config.json: \'{"db": {"host": "db", "login": {"secret": "VALUE"}}}\''),
    secret('stringData:\n  a: &same VALUE\n  b: *same\n  # old: VALUE'),
    secret('stringData:\n\tstripe: VALUE'),
    secret('stringData:\nstripe: VALUE'),
    secret('spec:\n  data:\n    stripe: VALUE'),
    secret('stringData:\n  a: VALUE\n  a: VALUE'),
    secret('stringData:\r\n  stripe: VALUE\r'),
    '{"apiVersion": "v1", "kind": "List", "items": [{"kind": "Secret", "metadata": {}, "stringData": {"a": "VALUE"}}]}',
    settings('  DB_PASSWORD: VALUE'),
    settings('  redis.conf: |\n    port 6379\n    requirepass VALUE\n'),
    settings("  init.sql: |\n    CREATE USER shop IDENTIFIED BY 'VALUE';\n    GRANT ALL ON db.* TO shop;\n"),
    settings('  application.yml: |\n    spring:\n      datasource:\n        password: VALUE\n'),
    settings('  connection: Server=db;User Id=sa;Password=VALUE;'),
    container('env: [{name: POSTGRES_PASSWORD, value: VALUE}]'),
    container('env:\n        - name: apiToken\n          value: "VALUE"\n        # - name: OLD_PASS\n        #   value: VALUE'),
    container('env:\n      - name: DB_PASS\n      value: VALUE'),
    container('env: [{name: DATABASE_URL, value: "mysql://root:VALUE@db/shop"}]'),
    container('args: [--requirepass, VALUE]'),
    container('command: [sh, -c, "mysqladmin ping -uroot -pVALUE && redis-cli -a VALUE ping"]'),
    container('command: [sh, -c, "PGPASSWORD=VALUE psql -h db -U postgres"]'),
  ])('is replaced, and nothing else is, in %j', (manifest) => {
    expect(applied(manifest.replaceAll('VALUE', 'walnut'))).toBe(manifest.replaceAll('VALUE', 'standin1'));
  });

  test.each([
    'kubectl create secret generic a --from-literal=anything=VALUE',
    'kubectl create secret generic a --from-literal anything=VALUE',
    'kubectl create secret docker-registry a --docker-username=admin --docker-password VALUE',
    'kubectl create configmap a --from-literal=DB_PASSWORD=VALUE --from-literal=colour=blue',
    'kubectl run db --image=postgres --env=POSTGRES_PASSWORD=VALUE',
    'kubectl set env deployment/db MYSQL_PWD=VALUE',
    `kubectl patch secret a -p '{"stringData":{"anything":"VALUE"}}'`,
    `kubectl patch secret a --type=json -p '[{"op":"add","path":"/stringData/a","value":"VALUE"}]'`,
    'kubectl exec db -- mysql -uroot -pVALUE -e "show databases"',
    'kubectl config set-credentials me --token=VALUE',
    'helm install a b/c --set replicas=2,auth.password=VALUE',
    'docker run -p 5432:5432 -e POSTGRES_PASSWORD=VALUE postgres',
    'docker login -u me -p VALUE',
    'curl -u me:VALUE http://localhost/?token=VALUE',
  ])('is replaced in %s', (line) => {
    expect(sent(command(line.replaceAll('VALUE', 'walnut')))[0]?.args).toEqual(commandLineOf(line.replaceAll('VALUE', 'standin1')).args);
  });

  test('stays where it is a name, a user or an image', () => {
    const manifest = container(
      'env: [{name: POSTGRES_USER, value: postgres}, {name: POSTGRES_PASSWORD, value: VALUE}, {name: URL, value: "postgres://postgres:VALUE@postgres"}]',
    );
    expect(applied(manifest.replaceAll('VALUE', 'postgres'))).toBe(manifest.replaceAll('VALUE', 'standin1'));
  });
});

test.each([
  container('env: [{name: POSTGRES_PASSWORD_FILE, value: /run/secrets/db}, {name: MYSQL_ALLOW_EMPTY_PASSWORD, value: "yes"}]'),
  container(
    'env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}, {name: URL, value: "a://b:$(DB_PASSWORD)@db"}]',
  ),
  container('env: [{name: TOKEN_TTL, value: "3600"}, {name: TOKEN_SERVICE_HOST, value: tokens}]'),
  `${container('args: [--port=80]')}  affinity: {podAffinity: {x: [{topologyKey: zone, labelSelector: {matchExpressions: [{key: app}]}}]}}\n`,
  `# See\n#   http://www.apache.org/licenses/LICENSE-2.0\n${secret('type: Opaque')}`,
  settings('  key: value\n  default.conf: |\n    server {\n      location / { proxy_pass http://api:8080; }\n    }\n'),
  settings('  index.html: |\n    <p>Password: choose one</p>\n    <p>token=free</p>\n'),
  secret(
    'stringData:\n  host: login.default.svc.cluster.local\n  port: "5432"\n  user: postgres\n  NODE_ENV: production\n  password: ${PASSWORD}',
  ),
])('%j has no secret value', (manifest) => {
  const { session, report } = filtered(sessionOf(command('kubectl apply -f a.yaml', { 'a.yaml': manifest })));

  expect(commandsOf(session)[0]?.files[0]?.text).toBe(manifest);
  expect([session?.hasStandIns, report.secretNames]).toEqual([undefined, []]);
});

describe('a stand-in is valid where its value was, and invalid where that was not', () => {
  test.each([
    ['in base64', `data:\n  a: ${base64('walnut')}`, `data:\n  a: ${base64('standin1')}`],
    ['with the newline that echo adds', `data:\n  a: ${base64('walnut\n')}`, `data:\n  a: ${base64('standin1\n')}`],
    ['not encoded', 'data:\n  a: wal-nut', 'data:\n  a: stand-in1'],
    ['as a number', 'stringData:\n  pin: 4711', 'stringData:\n  pin: 99000001'],
    ['with quotes and Chinese', 'stringData:\n  a: "潮 \\"tide\\""', 'stringData:\n  a: "standin1"'],
    ['as long as it was', 'stringData:\n  a: Walnut-and-hazel', 'stringData:\n  a: Standin1xxxxxxxx'],
  ])('%s', (_name, given, expected) => {
    expect(applied(secret(given))).toBe(secret(expected));
  });

  test('in a registry’s login', () => {
    const login = (password: string) =>
      JSON.stringify({ auths: { 'ghcr.io': { username: 'admin', password, auth: base64(`admin:${password}`) } } });
    const manifest = (password: string) => secret(`data:\n  .dockerconfigjson: ${base64(login(password))}`);

    expect(applied(manifest('walnut'))).toBe(manifest('standin1'));
  });

  test('as a key', () => {
    const [line] = sent(command('kubectl create secret tls a --cert=a.crt --key=a.key', { 'a.key': KEY }));

    expect(line?.files[0]?.text).toMatch(/^-----BEGIN PRIVATE KEY-----\nMStandin1x{11}\nxxxx\n-----END PRIVATE KEY-----\n$/);
  });
});

test('a distinctive value is replaced wherever it is written, also escaped or in base64', () => {
  const value = 'hazel/"4711"';
  const { session } = filtered(
    sessionOf(
      command(`kubectl create secret generic a '--from-literal=a=${value}'`),
      command(`kubectl annotate pod a 'note=it is ${value}' b=${base64(`it is ${value}`)} c=${encodeURIComponent(value)}`),
      { type: 'kubectlType', inputIndex: 0, sent: { connection: 0, port: 0, text: `${value}\n`, end: false } },
    ),
  );
  const standIn = 'standin1xxxx';

  expect(commandsOf(session)[1]?.args.slice(3)).toEqual([`note=it is ${standIn}`, `b=${base64(`it is ${standIn}`)}`, `c=${standIn}`]);
  expect(session?.inputs[2]?.input).toMatchObject({ sent: { text: `${standIn}\n` } });
});

test.each(['pa(ss)word', 'a=b;c=d', '!@#%&', '潮汐', 'with a space'])('the password %s is replaced whole', (value) => {
  const manifest = (text: string) =>
    `${container(`env: [{name: DB_PASSWORD, value: '${text}'}]`)}---\n${secret(`stringData: {password: '${text}'}`)}`;

  expect(applied(manifest(value)).replaceAll(/(?<=standin1)x+/g, '')).toBe(manifest('standin1'));
});

test('a secret file loses its comments, and a manifest with the same comment stays whole', () => {
  const manifest = `# The database\n${container('')}`;
  const lines = sent(
    command('kubectl create secret generic a --from-env-file=.env', { '.env': '# The database\nexport PASS="walnut"\n' }),
    command('kubectl apply -f a.yaml', { 'a.yaml': manifest }),
  );

  expect(lines.map(textsOf)).toEqual([{ '.env': '#\nexport PASS="standin1"\n' }, { 'a.yaml': manifest }]);
});

test('an unusual user name in a Secret is replaced also in the commands that use it', () => {
  const lines = sent(
    command('kubectl create secret generic a --from-literal=user=ada_1815'),
    command('kubectl exec db -- psql -U ada_1815'),
  );

  expect(lines.map(({ args }) => args.at(-1))).toEqual(['--from-literal=user=standin1', 'standin1']);
});

test('a second filter keeps the stand-ins, and gives a new value another', () => {
  const [first] = sent(command('kubectl create secret generic a --from-literal=a=walnut'));
  const again = sent({ ...first!, type: 'kubectl' }, command('kubectl create secret generic b --from-literal=b=hazel'));

  expect(again.map(({ args }) => args.at(-1))).toEqual(['--from-literal=a=standin1', '--from-literal=b=standin2']);
});

describe('files', () => {
  const TABS = { 'notes.txt': 'dear diary', config: 'apiVersion: v1\nkind: Config\nusers: [{user: {token: walnut}}]\n' };

  test('a build keeps its Dockerfile and the page that it serves, the names of its other files, and nothing of other tabs', () => {
    const site = { 'site/Dockerfile': 'FROM nginx\nENV API_TOKEN=walnut\nCOPY . /usr/share/nginx/html\n', 'site/index.html': 'Tea' };
    const input = command('docker build -t site site', { ...TABS, ...site, 'site/app.py': 'idea()', 'site/.env': 'A=hazel' });

    expect(textsOf(sent(input)[0]!)).toEqual({
      'site/Dockerfile': site['site/Dockerfile'].replace('walnut', 'standin1'),
      'site/index.html': 'Tea',
      'site/app.py': '',
      'site/.env': '',
    });
    expect(filtered(sessionOf(input)).report).toEqual({
      sentNames: ['site/Dockerfile', 'site/index.html'],
      otherNames: ['site/.env', 'site/app.py'],
      secretNames: ['API_TOKEN'],
    });
  });

  test('each tick adds only what it lists', () => {
    const session = sessionOf(
      command('docker build -t site site', { ...TABS, 'site/Dockerfile': 'ENV PASS=walnut', 'site/app.py': 'idea()' }),
    );
    const textsWith = (choices: object) => textsOf(commandsOf(filtered(session, { ...DEFAULT_CHOICES, ...choices }).session)[0]!);

    expect(textsWith({ hasSecretValues: true })).toEqual({ 'site/Dockerfile': 'ENV PASS=walnut', 'site/app.py': '' });
    expect(textsWith({ hasOtherFiles: true })).toEqual({ 'site/Dockerfile': 'ENV PASS=standin1', 'site/app.py': 'idea()' });
  });

  test('a kustomization keeps only what it reads', () => {
    const read = {
      'a/dev/kustomization.yaml': 'resources: [db.yaml]\nsecretGenerator:\n- name: a\n  files: [k]\n',
      'a/dev/db.yaml': container(''),
    };
    const [line] = sent(command('kubectl apply -k a/dev', { ...TABS, ...read, 'a/dev/k': 'walnut\n', 'a/prod/s.yaml': secret('') }));

    expect(textsOf(line!)).toEqual({ ...read, 'a/dev/k': 'standin1\n' });
  });

  test('a keystore gets a stand-in, also in a ConfigMap, and a picture stays behind', () => {
    const files = { 'a.jks': '\udcfe\udced\0walnut', 'me.png': '\udc89PNG\0' };
    const [line] = sent(command('kubectl create configmap a --from-file=a.jks,me.png', files));

    expect(textsOf(line!)).toEqual({ 'a.jks': 'standin1x', 'me.png': '' });
  });

  test('a folder is read without its subfolders and notes', () => {
    const [line] = sent(
      command('kubectl apply -f a/', { 'a/db.yaml': container(''), 'a/notes.txt': 'dear diary', 'a/prod/s.yaml': secret('') }),
    );

    expect(Object.keys(textsOf(line!))).toEqual(['a/db.yaml']);
  });

  test('a chart loses the values that it puts into a Secret, and those of another variant', () => {
    const template = secret(
      'stringData:\n  a: {{ .Values.mail.account }}\n  b: {{ .Files.Get "files/k" }}\n  c: {{ .Values.c | default "pecan" }}',
    );
    const chart = { 'c/Chart.yaml': 'name: c\n', 'c/templates/s.yaml': template, 'c/values.yaml': 'size: big\nmail:\n  account: walnut\n' };
    const [line] = sent(command('helm install a c', { ...chart, 'c/files/k': 'hazel', 'c/values-prod.yaml': 'size: huge\n' }));

    expect(Object.keys(textsOf(line!))).toEqual([...Object.keys(chart), 'c/files/k']);
    expect(JSON.stringify(line)).not.toMatch(/walnut|hazel|pecan/);
    expect(textsOf(line!)['c/values.yaml']).toMatch(/^size: big\nmail:\n {2}account: standin\d\n$/);
  });
});

test('a sheet keeps its lines and its sentences, with the stand-in in its code', () => {
  const text = `Password: choose one.\n\nIt is \`VALUE\`.\n\n\`\`\`sh\nkubectl create secret generic a \\\n  --from-literal=a='VALUE'\ncat <<EOF | kubectl apply -f -\n${secret('stringData:\n  b: VALUE')}EOF\n\`\`\`\n`;
  const sheet = { name: 'lab.md', text: text.replaceAll('VALUE', 'walnut'), chapter: 0, next: 0, runs: [], written: [] };

  expect(filtered({ ...sessionOf(), sheet }).session?.sheet?.text).toBe(text.replaceAll('VALUE', 'standin1'));
});

test('a demo’s chapters stay with their commands, and that of an undone command goes', () => {
  const line = 'set env deployment/db PASSWORD=walnut';
  const marks = [
    { action: 0, actionKey: line, name: 'A Secret' },
    { action: 1, actionKey: line.replace('walnut', 'hazel'), name: 'Undone' },
  ];

  expect(filtered({ ...sessionOf(command(`kubectl ${line}`)), demo: { marks } }).session?.demo?.marks).toEqual([
    { action: 0, actionKey: line.replace('walnut', 'standin1'), name: 'A Secret' },
  ]);
});

test('a request and a bug report lose their secret values', () => {
  const body = JSON.stringify({ data: { a: base64('walnut') } });
  const http = { method: 'PATCH', url: '/api/v1/namespaces/default/secrets/a', headers: {}, body, credentials: { user: 'me', groups: [] } };
  const input = command('docker build -t a --build-arg TOKEN=hazel a', { 'notes.txt': 'dear diary' });
  const error = {
    detail: 'Error',
    command: { type: 'input', input },
    removed: [input],
    session: sessionOf({ type: 'request', http }),
  } as const;
  const report = reportOf(error, 'a browser');

  expect(report).toContain('TOKEN=standin1');
  expect(report).toContain(base64('standin2'));
  expect(report).not.toMatch(new RegExp(`hazel|diary|${base64('walnut')}`));
});

test.each(['a', 'a=', 'a:', '-a ', '://a:', '"', '\\\n', '# a\n', '`', '-----BEGIN A-----', 'password=a;', ' '])(
  'a file that repeats %j is read to its end',
  (piece) => {
    const text = piece.repeat(20_000 / piece.length);
    const files = { 'a.yaml': `kind: Secret\ndata:\n${text}`, 'b.conf': text, 'c.env': text };
    const session = sessionOf(
      command('kubectl apply -f a.yaml', { 'a.yaml': files['a.yaml'] }),
      command('kubectl create secret generic a --from-file=b.conf --from-env-file=c.env', { 'b.conf': text, 'c.env': text }),
    );
    const sheet = { name: 'lab.md', text, chapter: 0, next: 0, runs: [], written: [] };

    expect(filtered({ ...session, sheet }).report.sentNames).toEqual(Object.keys(files));
  },
);
