import { describe, expect, test } from 'vitest';
import { type ProjectTexts, edited, soundProject } from '#testing/project-class.ts';
import { unsimulatedKindOf } from '../answer.ts';
import { withChoice } from './choices.ts';
import { guideExcerpts } from './guide-excerpts.ts';
import { planProject } from './plan.ts';

const SOUND = soundProject();
const API = SOUND['k8s/api.yaml']!;
const { 'k8s/secret.yaml': SECRET = '', ...WITHOUT_SECRET } = SOUND;
const README = 'kubectl apply -f k8s/database.yaml\nkubectl apply -f k8s/api.yaml\n';

const filesOf = (texts: ProjectTexts) => Object.entries(texts).map(([name, text]) => ({ name: `shop/${name}`, text }));

async function planOf(texts: ProjectTexts) {
  const [plan] = await planProject(filesOf(texts), async ({ files }) => files.map(({ text }) => text).join('\n---\n'));
  return {
    ...plan,
    steps: [...plan.before, ...plan.after].map(({ id }) => id),
    applied: plan.parts.flatMap(({ ids }) => ids),
    reasons: Object.fromEntries(plan.leftOut.map(({ label, reason }) => [label, reason])),
  };
}

test('follows the README’s order, and leaves out an older manifest and an experiment but not the files that it forgets', async () => {
  const others = { 'k8s/everything.yaml': API.replaceAll('shop', 'default'), 'k8s/echo.yaml': API.replaceAll(/\bapi\b/g, 'echo') };
  const { applied, reasons } = await planOf({ ...SOUND, ...others, 'README.md': README });
  expect(applied.slice(0, 2)).toEqual(['k8s/database.yaml', 'k8s/api.yaml']);
  expect(reasons).toEqual({ 'k8s/everything.yaml': 'repeated', 'k8s/echo.yaml': 'notInGuide' });
});

test.each([
  'for file in k8s/*.yaml; do\n  kubectl apply -f "$file"\ndone',
  'cd my-shop/k8s\r\nkubectl create -f .\r\n',
  String.raw`kubectl apply -f .\K8s`,
  'envsubst < "$ROOT/k8s/api.yaml" | kubectl apply -f -',
])('leaves out the copies for a report beside the script %j', async (script) => {
  const copies = {
    'week3/api.yaml': API,
    'week3/a.yaml': API.replaceAll(/\bapi\b/g, 'a'),
    'week3/b.yaml': API.replaceAll(/\bapi\b/g, 'b'),
  };
  expect((await planOf({ ...SOUND, ...copies, 'deploy.sh': script })).applied.toSorted()).toEqual(Object.keys(SOUND));
});

test('the README, a reference, a kustomization and the user each outrank a folder’s name', async () => {
  const project = { ...SOUND, 'logging/audit.yaml': API.replaceAll(/\bapi\b/g, 'audit') };
  expect((await planOf(project)).reasons).toEqual({ 'logging/audit.yaml': 'toolFolder' });

  for (const changed of [
    { ...project, 'README.md': 'kubectl apply -f logging/' },
    edited(project, 'k8s/settings.yaml', 'DB_USER', 'AUDIT: http://audit:8080\n  DB_USER'),
    { ...project, 'logging/kustomization.yaml': 'resources: [audit.yaml]' },
    { ...project, 'wheelhouse.plan': 'include logging/audit.yaml' },
  ])
    expect((await planOf(changed)).reasons).toEqual({});
});

test('the latest choice picks an alternative, and a line that names nothing is reported', async () => {
  const choices = withChoice('include dev/api.yaml\r\nexclude Namespace shop\r\nskip prod\r\n', ['prod/api.yaml'], true);
  const plan = await planOf({ 'dev/api.yaml': API, 'prod/api.yaml': API, 'wheelhouse.plan': choices });
  expect(plan).toMatchObject({ applied: ['prod/api.yaml'], steps: [], ignoredChoices: ['skip prod'] });
  expect(plan.reasons).toEqual({ 'Namespace shop': 'choice', 'dev/': 'alternative' });
});

test.each([
  ['csi-disk', true],
  ['school-ssd', true],
  ['gp3', true],
  ['standard', false],
  ['standrad', false],
  ['local-pth', false],
])('the class %s has a stand-in: %s', async (name, hasStandIn) => {
  const { steps } = await planOf(edited(SOUND, 'k8s/database.yaml', '  accessModes', `  storageClassName: ${name}\n  accessModes`));
  expect(steps.includes(`StorageClass ${name}`)).toBe(hasStandIn);
});

test('a missing Secret has a stand-in only if the project shows that it is kept elsewhere', async () => {
  expect((await planOf({ ...WITHOUT_SECRET, 'secret.yaml.example': SECRET })).steps).toContain('Secret login');
  expect((await planOf({ ...WITHOUT_SECRET, 'README.md': 'kubectl apply -f k8s/secret.yaml' })).steps).toContain('Secret login');
  expect((await planOf({ ...WITHOUT_SECRET, 'secret.yaml.example': SECRET.replace('login', 'mail') })).steps).not.toContain('Secret login');
});

test('an excerpt of the instructions has only the commands that the plan reads', () => {
  const readme =
    'My idea\nkubectl create secret generic db --from-env-file=.env\nkubectl get pods\nhelm install a ./a --wait --set replicas=2';

  expect(guideExcerpts(filesOf({ 'README.md': readme }))[0]?.text).toBe(
    'kubectl create secret generic db --from-env-file .env\nhelm install a ./a --set replicas=2\n',
  );
});

test.each([
  ['k8s/debug/shell.yaml', 'apiVersion: v1\nkind: Pod\nmetadata: {name: shell}\n'],
  ['docker-compose_old.yml', '  services:\n    web: {build: .}\n'],
  ['conf/app.yml', '  server:\n    port: 80\n'],
  ['admin.yaml', 'apiVersion: v1\nkind: Config\nclusters: []\n'],
  ['hook.json', JSON.stringify({ apiVersion: 'v1', kind: 'Config', clusters: [] }, undefined, 2)],
])('does not apply %s', async (name, text) => {
  expect((await planOf({ ...SOUND, [name]: text })).applied).toEqual(Object.keys(SOUND));
});

test.each([
  ['mirror.school.example', true],
  ['registry.k8s.io', false],
])('the add-on stands in for a copy of ingress-nginx from %s: %s', async (registry, isReplaced) => {
  const controller = API.replace('shop/api:v1', `${registry}/ingress-nginx/controller:v1.9.4`).replaceAll(/\bapi\b/g, 'ingress');
  const { steps, reasons } = await planOf({ ...SOUND, 'k8s/controller.yaml': controller });
  expect(steps.includes('ingress-nginx')).toBe(isReplaced);
  expect(reasons).toEqual(isReplaced ? { 'k8s/controller.yaml': 'controller' } : {});
});

test.each([
  ['name: ingress-nginx', ['name=ingress-nginx']],
  ['name: ingres-nginx', []],
  ['team: ingress-nginx', []],
])('for a policy that admits "%s", the controller’s namespace gets the labels %j', async (label, expected) => {
  const { before } = await planOf(edited(SOUND, 'k8s/policy.yaml', /from: .*/, `from: [{namespaceSelector: {matchLabels: {${label}}}}]}]`));
  expect(before.filter(({ reason }) => reason === 'addonLabel').map(({ id }) => id)).toEqual(expected);
});

test.each([
  [['cart', 'orders'], 2],
  [['dev', 'prod'], 1],
])('of the releases %j of one chart, installs %i', async (releases, count) => {
  const files = filesOf({
    'chart/Chart.yaml': 'apiVersion: v2\nname: service\nversion: 1.0.0\n',
    'README.md': releases.map((name) => `helm install ${name} ./chart --set role=${name}\n`).join(''),
  });
  const [plan] = await planProject(files, async ({ args }) => API.replaceAll('name: api', `name: ${args[1]}`));
  expect(plan.parts).toHaveLength(count);
});

test('fills in an image that is a placeholder in brackets', async () => {
  const { after } = await planOf(edited(SOUND, 'k8s/api.yaml', /image: .*/, 'image: "[API_IMAGE]"'));
  expect(after[0]?.command.args).toContain('api=stand-in/api');
});

test('leaves out a folder of tests of the cluster, unless the application or the README needs it', async () => {
  const project = { ...SOUND, 'setup/dns-test.yaml': API.replaceAll(/\bapi\b/g, 'echo') };
  expect((await planOf(project)).reasons).toEqual({ 'setup/dns-test.yaml': 'notInGuide' });
  expect((await planOf({ ...project, 'README.md': 'kubectl apply -f setup/' })).reasons).toEqual({});
  expect((await planOf(edited(project, 'k8s/settings.yaml', 'HOST: db', 'HOST: echo'))).reasons).toEqual({});
});

test('policies that a script passes over make a second plan', async () => {
  const files = filesOf({ 'apps/api.yaml': API, 'rules/db.yaml': SOUND['k8s/policy.yaml']!, 'up.sh': 'kubectl apply -f apps/' });
  const plans = await planProject(files, async () => undefined);
  expect(plans.map(({ parts }) => parts.flatMap(({ ids }) => ids))).toEqual([['apps/api.yaml'], ['apps/api.yaml', 'rules/db.yaml']]);
});

test.each([
  'ROOT="$(dirname "$HERE")"\nCHART="$ROOT/helm/web"\nhelm install store "$CHART"',
  'CHARTS=helm\nlocal chart=${CHARTS}/web\nhelm upgrade --install store $chart',
  'CHART="$(dirname "$0")/../helm/web"\nhelm install store "$CHART"',
  'helm package helm/web\nhelm install store web-1.0.0.tgz',
  'helm upgrade --install store ./dist/web-${VERSION}.tgz',
  'helm install store web-*.tgz',
  'helm install store oci://registry.example/charts/web --version 1.0.0',
  'helm install store web\nhelm upgrade store "$FROM_PIPELINE"',
])('finds the project’s own chart in the script %j', async (script) => {
  const plan = await planOf({ 'helm/web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n', 'scripts/up.sh': script });
  expect(plan).toMatchObject({ applied: ['helm/web/ (store)'], skipped: [] });
});

test.each([
  ['echo "Running helm upgrade instead..."', []],
  ['Use helm install to deploy it.', []],
  ['Each helm upgrade makes a new revision', []],
  ['用 helm install 部署 MySQL', []],
  ['helm install db mysql --repo https://charts.example', ['helm install db mysql']],
  ['helm install bitnami/redis --generate-name', ['helm install bitnami/redis']],
  ['helm install metrics <CHART_PATH>', ['helm install metrics …']],
])('reads %j as the skipped steps %j', async (line, steps) => {
  expect((await planOf({ ...SOUND, 'README.md': line })).skipped.map(({ step }) => step)).toEqual(steps);
});

test.each([
  ['metallb.io/v1beta1', 'IPAddressPool', true],
  ['postgresql.cnpg.io/v1', 'Cluster', true],
  ['networking.k8.io/v1', 'Ingress', false],
])('the plan explains the refusal of %s %s: %s', async (apiVersion, kind, isExplained) => {
  const { skipped } = await planOf({ ...SOUND, 'k8s/extra.yaml': `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: extra}\n` });
  const inputs = skipped.map((step) => ({ ...step, type: 'stepSkipped' as const }));
  const message = `no matches for kind "${kind}" in version "${apiVersion}"`;
  expect(unsimulatedKindOf({ message }, inputs)).toBe(isExplained ? kind : undefined);
});

test('the archive of another chart is not taken for the project’s own', async () => {
  const chart = 'apiVersion: v2\nname: web\nversion: 1.0.0\n';
  const plan = await planOf({ 'chart/Chart.yaml': chart, 'README.md': 'helm install db web-store-2.0.0.tgz' });
  expect(plan).toMatchObject({ applied: ['chart/ (web)'], skipped: [{ step: 'helm install db web-store-2.0.0.tgz' }] });
});

describe('a file that no kustomization lists', () => {
  const listing = (texts: ProjectTexts) => `resources: [${Object.keys(texts).join(', ').replaceAll('k8s/', '')}]`;
  const project = {
    ...SOUND,
    'k8s/kustomization.yaml': listing(SOUND),
    'k8s/unused/echo.yaml': API.replaceAll(/\bapi\b/g, 'echo'),
    'live/kustomization.yaml': 'resources: [../k8s]',
    'live/replicas.yaml': 'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: api}\nspec: {replicas: 4}\n',
  };

  test('is left out, unless the instructions or the user name it', async () => {
    expect(await planOf(project)).toMatchObject({
      applied: ['live/'],
      reasons: { 'k8s/unused/echo.yaml': 'unlisted', 'live/replicas.yaml': 'unlisted' },
    });
    const namings = { 'README.md': 'kubectl apply -f k8s/unused/', 'wheelhouse.plan': 'include k8s/unused/echo.yaml' };
    for (const [name, text] of Object.entries(namings))
      expect((await planOf({ ...project, [name]: text })).applied).toContain('k8s/unused/echo.yaml');
  });

  test('is applied if a listed file needs it, unless the instructions apply only the kustomization', async () => {
    const byHand = { ...project, 'k8s/kustomization.yaml': listing(WITHOUT_SECRET) };
    expect((await planOf(byHand)).applied).toEqual(['k8s/secret.yaml', 'live/']);
    expect((await planOf({ ...byHand, 'README.md': 'kubectl apply -k live' })).applied).toEqual(['live/']);
  });

  test('is applied if the kustomization has no workload', async () => {
    expect((await planOf({ ...SOUND, 'k8s/kustomization.yaml': 'resources: [secret.yaml]' })).reasons).toEqual({});
  });
});
