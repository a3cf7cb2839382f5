// The checks of `helm lint`.
import { goQuote } from '#lib/go/format.ts';
import { goType } from '#lib/go/template/data.ts';
import type { ValueMap } from '#lib/go/template/data.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import { dns1035Label, dns1123Label, dns1123Subdomain } from '#sim/api/validation/names.ts';
import type { TextRule } from '#sim/api/validation/names.ts';
import { logLine, surroundingsOf } from '../command.ts';
import type { Invocation } from '../command.ts';
import { readYamlMap } from '../encodings.ts';
import { HelmError } from '../errors.ts';
import { noCluster } from '../render/cluster.ts';
import { readDocument, splitDocuments } from '../render/documents.ts';
import type { Document } from '../render/documents.ts';
import type { FailureReason } from '../render/engine.ts';
import { renderChart } from '../render/render.ts';
import { parseVersion } from '../semver.ts';
import { CHART_FILE, VALUES_FILE, loadChart, textOf } from './chart.ts';
import type { Chart } from './chart.ts';
import { missingDependencies, resolveDependencies, undeclaredSubcharts } from './dependencies.ts';
import { readMetadata } from './metadata.ts';
import { noteUncheckedSchema } from './open.ts';

export interface Remark {
  readonly severity: 'INFO' | 'WARNING' | 'ERROR';
  readonly file: string;
  readonly message: string;
}

/** A remark that is made if its message is not false. */
type Check = readonly [severity: Remark['severity'], message: string | false];

const remarksOn = (file: string, checks: readonly Check[]): Remark[] =>
  checks.flatMap(([severity, message]) => (message === false ? [] : { severity, file, message }));

/** Returns the result, or the HelmError. */
function tried<T>(run: () => T): T | HelmError {
  try {
    return run();
  } catch (error) {
    if (error instanceof HelmError) return error;
    throw error;
  }
}

function checksOf(run: () => readonly Check[]): readonly Check[] {
  const checks = tried(run);
  return checks instanceof HelmError ? [['ERROR', checks.message]] : checks;
}

function metadataChecks(text: string): readonly Check[] {
  const { name, apiVersion, version, icon } = readMetadata(text, 'unable to parse YAML\n\t');
  const written = readYamlMap(text, '');
  const typeProblem = (key: string): string | false =>
    key in written && typeof written[key] !== 'string' && `${key} should be of type string but it's of type ${goType(written[key])}`;
  const apiProblem = apiVersion === undefined ? 'is required' : `'${apiVersion}' is not valid`;

  return [
    ['ERROR', name === '' && 'name is required'],
    ['ERROR', apiVersion !== 'v1' && apiVersion !== 'v2' && `apiVersion ${apiProblem}. The value must be either "v1" or "v2"`],
    ['ERROR', typeProblem('version')],
    ['ERROR', version === '' ? 'version is required' : !parseVersion(version) && `version '${version}' is not a valid SemVer`],
    ['ERROR', typeProblem('appVersion')],
    ['INFO', icon === undefined && 'icon is recommended'],
    ['WARNING', !/^\d+\.\d+\.\d+(?:[-+]|$)/.test(version) && `version '${version}' is not a valid SemVerV2`],
  ];
}

function valuesChecks(text: string | undefined): readonly Check[] {
  readYamlMap(text ?? '', 'unable to parse YAML: ');
  return [['INFO', text === undefined && 'file does not exist']];
}

function nameRuleOf(kind: string): TextRule {
  if (kind.includes('Role')) return () => [];
  if (kind === 'Service') return dns1035Label;
  return kind === 'Namespace' ? dns1123Label : dns1123Subdomain;
}

function documentChecks({ object, kind, name, text }: Document): readonly Check[] {
  if (!object) return [];
  const nameProblems = nameRuleOf(kind)(name).map((problem) => `metadata.name: Invalid value: ${goQuote(name)}: ${problem}`);
  const lacksSelector = /^(?:Deployment|ReplicaSet|DaemonSet|StatefulSet)$/.test(kind) && !/matchLabels|matchExpressions/.test(text);
  return [
    [
      'WARNING',
      nameProblems.length > 0 &&
        `object name does not conform to Kubernetes naming requirements: ${goQuote(name)}: ${nameProblems.join(', ')}`,
    ],
    ['ERROR', lacksSelector && `a ${kind} must contain matchLabels or matchExpressions, and ${goQuote(name)} does not`],
  ];
}

function templateChecks({ name, text }: FileText): readonly Check[] {
  const extension = /\.[^./]*$/.exec(name)?.[0] ?? '';
  if (!['.yaml', '.yml', '.tpl', '.txt'].includes(extension))
    return [['ERROR', `file extension '${extension}' not valid. Valid extensions are .yaml, .yml, .tpl, or .txt`]];
  if (extension !== '.yaml') return [];

  const firstLine = text.split('\n').find((line) => line.trim() !== '') ?? '';
  return [
    ['WARNING', /^\s/.test(firstLine) && `document starts with an illegal indent: ${goQuote(firstLine)}, which may cause parsing problems`],
    ...splitDocuments(text).flatMap((part) => checksOf(() => documentChecks(readDocument(name, part, 'unable to parse YAML: ')))),
  ];
}

function lintTemplates(invocation: Invocation, chart: Chart, values: ValueMap): readonly Remark[] {
  const { shell } = invocation;
  const release = { name: 'test-release', namespace: shell.namespace, revision: 1, isUpgrade: false };
  function onFailure(reason: FailureReason, message: string): void {
    const title = { nil: 'missing required value', empty: 'missing required values', fail: 'funcMap fail' }[reason];
    shell.printStderr(logLine(reason === 'fail' ? 'INFO' : 'WARN', title, { message }));
  }

  const surroundings = { ...surroundingsOf(invocation, noCluster(shell.kubernetes)), onFailure };
  const rendered = tried(() => renderChart(resolveDependencies(chart, values), values, release, surroundings));
  if (rendered instanceof HelmError) return remarksOn('templates/', [['ERROR', rendered.message]]);

  return chart.templates.flatMap(({ name }) =>
    remarksOn(name, templateChecks({ name, text: textOf(rendered, `${chart.metadata.name}/${name}`) ?? '' })),
  );
}

export function lintChart(invocation: Invocation, path: string, files: readonly FileText[], values: ValueMap): readonly Remark[] {
  const onFiles = [
    ...remarksOn(
      CHART_FILE,
      checksOf(() => metadataChecks(textOf(files, CHART_FILE) ?? '')),
    ),
    ...remarksOn(
      VALUES_FILE,
      checksOf(() => valuesChecks(textOf(files, VALUES_FILE))),
    ),
  ];
  const chart = tried(() => {
    invocation.behavior.checkIgnoreFile(files);
    return loadChart(files, invocation.behavior);
  });
  if (chart instanceof HelmError)
    return [
      ...onFiles,
      ...remarksOn('templates/', [['ERROR', chart.message]]),
      ...remarksOn('', [['ERROR', `unable to load chart\n\t${chart.message}`]]),
    ];

  noteUncheckedSchema(invocation, chart);
  const missing = missingDependencies(chart);
  const undeclared = undeclaredSubcharts(chart);
  const onFolder = remarksOn(path, [
    ['ERROR', undeclared.length > 0 && `chart metadata is missing these dependencies: ${undeclared.join(',')}`],
    ['WARNING', missing.length > 0 && `chart directory is missing these dependencies: ${missing.join(',')}`],
  ]);
  return [...onFiles, ...lintTemplates(invocation, chart, values), ...onFolder];
}
