import { expect, test } from 'vitest';
import '../../worker/all-modules.ts';
import type { FileText } from '../../kubectl/messages.ts';
import { webChart } from '../../testing/chart.ts';
import { STAND_INS } from '../charts/repository.ts';
import { scaffold } from '../charts/scaffold.ts';
import { checkChart } from './check.ts';

/** Lists each problem as `verdict file:line cause`. */
function check(files: readonly FileText[], ...flags: readonly string[]): readonly string[] {
  return checkChart({ args: ['install', 'shop', './web', ...flags], files }).map(({ verdict, place, cause }) =>
    [verdict, place ? `${place.file.replace(/.*\//, '')}:${place.range.startLine}` : '-', ...Object.values(cause ?? {})].join(' '),
  );
}

test('a sound chart has no problem and no note', () => {
  const inFolder = (files: readonly FileText[]): readonly FileText[] => files.map(({ name, text }) => ({ name: `web/${name}`, text }));
  expect(check(webChart())).toEqual([]);
  expect(check(inFolder(scaffold('web')))).toEqual([]);
  expect(check(inFolder(scaffold('web')), '--set=ingress.enabled=true,autoscaling.enabled=true,resources.limits.cpu=1')).toEqual([]);
  expect(STAND_INS.flatMap(({ files }) => check(inFolder(files)))).toEqual([]);
});

test.each([
  ['.Values.replicaCount', '.Values.replicaCont', 'problem deployment.yaml:6 misspeltValue .Values.replicaCont .Values.replicaCount'],
  ['.Values.global.team', '.Values.globl.team', 'problem _helpers.tpl:3 misspeltValue .Values.globl .Values.global'],
  ['.Values.replicaCount', '.values.replicaCount', 'problem deployment.yaml:6 misspeltValue .values .Values'],
  ['.tag |', '.tga |', 'problem deployment.yaml:18 misspeltValue .Values.image.tga .Values.image.tag'],
  ['.Values.replicaCount', '.Values.scale.pods', 'problem deployment.yaml:6 missingValue .Values.scale'],
  ['.Values.replicaCount', '.Values.pods', 'note deployment.yaml:6 emptyValue .Values.pods'],
  ['{{ $port }}', '{{ .Values.port }}', 'problem deployment.yaml:22 movedDot Values'],
  ['          {{- end }}\n', '', 'problem deployment.yaml:17 missingEnd with'],
  ['            {{- end }}\n', '', 'problem deployment.yaml:21 missingEnd range'],
  ['  text: {{', '  {{- if true }}\n  text: {{', 'problem banner.yaml:7 missingEnd if'],
  ['  replicas:', '   replicas:', 'problem deployment.yaml:6 lineIndentation'],
  ['    spec:', '     spec:', 'problem deployment.yaml:14 lineIndentation'],
  ['{{- toYaml .Values.resources | nindent 12 }}', '{{ toYaml .Values.resources }}', 'note deployment.yaml:25 blockIndentation 12'],
  ['nindent 8', 'indent 8', 'problem deployment.yaml:13 blockIndentation 8'],
  ['nindent 8', 'nindent 6', 'note deployment.yaml:13 blockIndentation 8'],
  ['version: 0.1.0', 'version: 0.1.0\ndependencies: [{name: db}]', 'notSimulated - missingSubchart db'],
  ['| quote', '| qoute', 'problem banner.yaml:7'],
  ['  tag: "1.27"', '   tag: "1.27"', 'problem values.yaml:4'],
])('finds the line and the cause when %j becomes %j', (from, to, expected) => {
  expect(check(webChart(from, to))[0]).toBe(expected);
});

test('notes a value that is set and never read', () => {
  expect(check(webChart('ports: [80]', 'ports: [80]\ncolour: red'))).toEqual(['note values.yaml:9 unknown colour']);
  expect(check(webChart(), '--set=replicas=3')).toEqual(['note - misspelt replicaCount replicas']);
  expect(check(webChart(), '--set=banner.text=hi')).toEqual(['note - skipped banner.text']);
  expect(check([...webChart(), { name: 'prod.yaml', text: 'image:\n  tga: "1.28"' }], '-f', 'prod.yaml')).toEqual([
    'note prod.yaml:2 misspelt image.tag image.tga',
  ]);
});
