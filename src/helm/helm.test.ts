import { expect, test } from 'vitest';
import { TestCluster } from '../testing/clusters.ts';
import { runToEnd } from '../workstation/run-to-completion.ts';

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
  expect(helm('template c', '{{ genCA "a" 1 }}')).toContain('does not simulate the template function genCA');
  expect(helm('template c', '', { 'charts/db-1.0.0.tgz': '' })).toContain('the packed chart charts/db-1.0.0.tgz');
  expect(helm('template c', '', { 'values.schema.json': '{}' })).toContain('does not check the values against values.schema.json');
  expect(helm('install a c', '', { 'crds/a.yaml': '' })).toContain('does not install the folder crds');
});

test('reads a Chart.yaml that begins with a document marker', () => {
  const others = { 'Chart.yaml': '# The shop\n---\napiVersion: v2\nname: c\nversion: 1.0.0' };
  expect(helm('template c', 'a: {{ .Chart.Version }}', others)).toContain('a: 1.0.0');
});

test('renders a chart that mentions a missing function without calling it', () => {
  expect(helm('template c', 'a: {{ if .Values.tls }}{{ genCA "a" 1 }}{{ else }}none{{ end }}')).toContain('a: none');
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
