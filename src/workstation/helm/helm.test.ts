import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { bytesOfText } from '#lib/base/byte-text.ts';
import { textOfArchive } from '#lib/base/packed-chart.ts';
import { packTar } from '#lib/base/tar.ts';
import { TestCluster } from '#testing/clusters.ts';
import { runToEnd } from '#workstation/run-to-completion.ts';

const cluster = new TestCluster(1, 1);

/** Runs a line beside the chart `c`, which has one template and any other files. */
function helm(line: string, template = '', others: Readonly<Record<string, string>> = {}): string {
  const texts = { 'Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0', 'templates/a.yaml': template, ...others };
  const files = Object.entries(texts).map(([name, text]) => ({ name: `c/${name}`, text }));
  const { stdout, stderr } = runToEnd(cluster.session.kernel, line.split(' '), files, { program: 'helm' });
  return stdout + stderr;
}

test.each([
  ['{{ define "a" }}{{ include "a" . }}{{ end }}{{ include "a" . }}', '100 levels of nesting'],
  ['{{ define "a" }}{{ template "a" . }}{{ end }}{{ template "a" . }}', '100 levels of nesting'],
  ['{{ $_ := set . "text" "{{ tpl .text . }}" }}{{ tpl .text . }}', '100 levels of nesting'],
  ['{{ $d := dict }}{{ set $d "self" $d }}', '100 levels of nesting'],
  ['{{ range 1000000000000 }}{{ end }}', '500000 steps'],
  ['{{ $l := list }}{{ range 60 }}{{ $l = list $l $l }}{{ end }}{{ toYaml $l }}', '500000 steps'],
  ['{{ $s := "a" }}{{ range 60 }}{{ $s = print $s $s }}{{ end }}', '4000000 characters'],
  ['{{ repeat 1000000000 "a" }}', '4000000 characters'],
  ['{{ until 1000000000 }}', '100000 items'],
  ['{{ printf "%9999999999d" 1 }}', 'grows this large'],
])('refuses %s at a stated limit', (template, limit) => {
  expect(helm('template c', template)).toMatch(new RegExp(`^Error: c/templates/a.yaml: Wheelhouse stops .*${limit}`));
});

test('names what it does not simulate', () => {
  expect(helm('package c')).toContain('does not simulate helm package');
  expect(helm('search hub nginx')).toContain('does not simulate helm search hub');
  expect(helm('install a c --post-renderer x')).toContain('does not simulate --post-renderer');
  expect(helm('template c', '{{ bcrypt "a" }}')).toContain('does not simulate the template function bcrypt');
  expect(helm('template db-1.0.0.tgz')).toContain('the packed chart db-1.0.0.tgz');
  expect(helm('template c', '', { 'values.schema.json': '{}' })).toContain('does not check the values against values.schema.json');
});

test('reads a Chart.yaml that begins with a document marker', () => {
  const others = { 'Chart.yaml': '# The shop\n---\napiVersion: v2\nname: c\nversion: 1.0.0' };
  expect(helm('template c', 'a: {{ .Chart.Version }}', others)).toContain('a: 1.0.0');
});

test('renders a chart that mentions a missing function without calling it', () => {
  expect(helm('template c', 'a: {{ if .Values.tls }}{{ bcrypt "a" }}{{ else }}none{{ end }}')).toContain('a: none');
});

test('treats the names of JavaScript’s own members as ordinary keys', () => {
  const template = 'a: {{ .Values.__proto__.b }} {{ set (dict) "__proto__" 2 }} [{{ .Values.constructor }}]';
  expect(helm('template c --set __proto__.b=1', template)).toContain('a: 1 map[__proto__:2] []');
});

test('an install asks the cluster for its APIs and objects, and a template does not', () => {
  const template = '# {{ .Capabilities.APIVersions.Has "apps/v1/Deployment" }} {{ len ((lookup "v1" "Node" "" "").items | default list) }}';
  expect(helm('install a c --dry-run=server', template)).toContain('# true 1');
  expect(helm('template c', template)).toContain('# false 0');
});

test('runs hooks by weight, around the objects', () => {
  const configMap = (name: string, annotations = '{}'): string =>
    `---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}, annotations: ${annotations}}\n`;
  const template = [
    configMap('last', '{helm.sh/hook: post-install}'),
    configMap('own'),
    configMap('a-second', '{helm.sh/hook: pre-install, helm.sh/hook-weight: "10"}'),
    configMap('first', '{helm.sh/hook: pre-install, helm.sh/hook-weight: "9"}'),
  ];
  expect(helm('install a c -n hooks --create-namespace', template.join(''))).toContain('STATUS: deployed');

  const args = ['get', 'configmaps', '-n', 'hooks', '-o', 'jsonpath={range .items[*]}{.metadata.resourceVersion} {.metadata.name},{end}'];
  const written = cluster
    .kubectl(args)
    .stdout.split(',')
    .sort((a, b) => parseInt(a) - parseInt(b));
  expect(written.map((entry) => entry.split(' ')[1]).filter((name) => name && !name.startsWith('kube'))).toEqual([
    'first',
    'a-second',
    'own',
    'last',
  ]);
});

// The results below are those of Helm 4.2.
const kubectl = (line: string): string => cluster.kubectl(line.split(' ')).stdout;

test.each([
  ['{{ include "missing" . | b64enc }}', 'PG5vIHZhbHVlPg=='],
  ['{{ include "missing" . | default "x" | quote }}', '""'],
  ['{{ tpl "{{ .Values.no }}" . | len }}', '0'],
  ['x{{ include "missing" . }}{{ .Values.no }}x', 'xx'],
])('a missing value in %s gives %s', (action, result) => {
  expect(helm('template c', `{{ define "missing" }}{{ .Values.no }}{{ end }}a: ${action}`)).toContain(`\na: ${result}\n`);
});

test('an upgrade reads the resource policy from the live object, and an uninstall from the manifest', () => {
  const template = `{{- range .Values.names }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ . }}
  labels: {policy: test}
  annotations: { {{- if hasPrefix "chart" . }}helm.sh/resource-policy: keep{{ end -}} }
{{- end }}`;
  const names = (): string => kubectl('get configmaps -l policy -o jsonpath={.items[*].metadata.name}');
  helm('install keep c --set names={chart-1,chart-2,live-1,live-2}', template);
  kubectl('annotate configmap live-1 live-2 helm.sh/resource-policy=keep');
  kubectl('annotate configmap chart-1 chart-2 helm.sh/resource-policy-');

  helm('upgrade keep c --set names={chart-2,live-2}', template);
  expect(names()).toBe('chart-2 live-1 live-2');
  helm('uninstall keep');
  expect(names()).toBe('chart-2 live-1');
});

test('a rollback without a number returns to the revision before the latest', () => {
  const configMap = (color: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: paint}\ndata: {color: ${color}}`;
  helm('install paint c', configMap('red'));
  helm('upgrade paint c', configMap('green'));
  helm('upgrade paint c', configMap('blue'));

  helm('rollback paint');

  expect(kubectl('get configmap paint -o jsonpath={.data.color}')).toBe('green');
});

test('installs the folder crds before the objects, and deletes no definition', () => {
  const definition = (kind: string, annotations = '{}'): string => `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: ${kind.toLowerCase()}s.pantry.test, annotations: ${annotations}}
spec:
  group: pantry.test
  scope: Namespaced
  names: {plural: ${kind.toLowerCase()}s, kind: ${kind}}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
`;
  const jar = 'apiVersion: pantry.test/v1\nkind: Jar\nmetadata: {name: plum}';
  const others = {
    'crds/jar.yaml': definition('Jar'),
    'crds/README.md': 'Not a manifest',
    'templates/hook.yaml': definition('Lid', '{helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded}'),
  };

  expect(helm('install pantry c --skip-crds', jar, others)).toContain('ensure CRDs are installed first');
  expect(helm('install pantry c --dry-run=server', jar, others)).toContain('contains CRDs');
  expect(helm('install pantry c', jar, others)).toContain('STATUS: deployed');
  expect(kubectl('get jars -o name')).toBe('jar.pantry.test/plum\n');

  helm('uninstall pantry');
  expect(kubectl('get crd -o jsonpath={.items[*].metadata.name}')).toBe('jars.pantry.test lids.pantry.test');
});

test('refuses a double star in .helmignore', () => {
  const others = { '.helmignore': '**/*.bak\n' };
  expect(helm('install a c', '', others)).toBe('Error: INSTALLATION FAILED: double-star (**) syntax is not supported\n');
  expect(helm('lint c', '', others)).toContain('[ERROR] templates/: double-star (**) syntax is not supported');
});

test('installs a chart that generates its certificate', () => {
  const template = `{{- $authority := genCA "pantry" 30 }}
{{- $pair := genSignedCert "jar.test" nil (list "jar.test") 30 $authority }}
apiVersion: v1
kind: Secret
type: kubernetes.io/tls
metadata:
  name: jar-tls
data:
  tls.crt: {{ b64enc $pair.Cert }}
  tls.key: {{ b64enc $pair.Key }}
`;
  expect(helm('install tls c', template)).toContain('STATUS: deployed');
  expect(atob(kubectl(String.raw`get secret jar-tls -o jsonpath={.data.tls\.crt}`))).toMatch(/^-----BEGIN CERTIFICATE-----\n/);
  expect(helm('template c', 'a: {{ eq (genPrivateKey "rsa") (genPrivateKey "rsa") }}')).toContain('a: false');
  expect(helm('template c', '{{ genCAWithKey "a" 3 "x" }}')).toContain('parsing private key: no PEM data in input');
});

test('reads a subchart that helm package has packed', () => {
  const packed = textOfArchive(readFileSync(new URL('fixtures/lids-0.1.0.tgz', import.meta.url)));

  const output = helm('template c --set lids.colour=red', '', { 'charts/lids-0.1.0.tgz': packed });
  expect(output).toContain('# Source: c/charts/lids/templates/lid.yaml');
  expect(output).toContain('colour: red\n  size: small\n  note: from a long path');
  expect(helm('template c', '', { 'charts/lids.tgz': packed.slice(8) })).toContain('error unpacking subchart lids.tgz in c');
});

test('a template gets the bytes of a binary file, also in a packed subchart', () => {
  const template = `a: {{ .Files.Get "logo.png" | b64enc }}
b: {{ .Files.Get "logo.png" | sha256sum | trunc 8 }}
{{ (.Files.Glob "*.png").AsSecrets }}`;
  const logo = '\udc89PNG';
  const expected = 'a: iVBORw==\nb: 0f4636c7\nlogo.png: iVBORw==';
  expect(helm('template c', template, { 'logo.png': logo })).toContain(expected);

  const subchart = { 'Chart.yaml': 'apiVersion: v2\nname: lids\nversion: 1.0.0', 'templates/a.yaml': template, 'logo.png': logo };
  const entries = Object.entries(subchart).map(([name, content]) => ({ name: `lids/${name}`, content }));
  const packed = textOfArchive(gzipSync(bytesOfText(packTar(entries, 0))));
  expect(helm('template c', '', { 'charts/lids-1.0.0.tgz': packed })).toContain(expected);
});

test('lint fails a subchart that Chart.yaml does not list', () => {
  const subchart = { 'charts/lids/Chart.yaml': 'apiVersion: v2\nname: lids\nversion: 0.1.0' };
  const declared = { 'Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0\ndependencies: [{name: lids, version: 0.1.0}]' };

  expect(helm('lint c', '', subchart)).toMatch(/\[ERROR\] c: chart metadata is missing these dependencies: lids\n.*1 chart\(s\) failed/s);
  expect(helm('lint c', '', { ...subchart, ...declared })).toContain('0 chart(s) failed');
});
