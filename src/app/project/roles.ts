// Tells a project's manifests from the files of other tools.
import { isBinaryFile } from '#lib/base/binary-file.ts';
import { fileTypeOf } from '#lib/base/file-type.ts';
import { SCHEDULER_CONFIG_GROUP, hasNodeOutput, hasSchedulingFailure, isConfigGroup } from '#lib/kubernetes/pasted-output.ts';
import type { FileText } from '#protocol/index.ts';
import { baseName } from '#lib/shell/paths.ts';
import { isSheetFile, readsAsSheet } from './markdown.ts';
import { folderOf, isBelow, projectOf } from './paths.ts';

/** A file that looks like a manifest, and that `kubectl apply -f` cannot take. */
export type ToolRole =
  | 'kustomization'
  | 'helmChart'
  | 'helmValues'
  | 'helmTemplate'
  | 'compose'
  | 'pipeline'
  | 'skaffold'
  | 'kindCluster'
  | 'schedulerConfig'
  | 'programConfig'
  | 'output'
  | 'markdown'
  | 'playbook'
  | 'settings';

/** `other` is source code, and whatever else a build or a ConfigMap may read. */
export type FileRole = ToolRole | 'manifest' | 'dockerfile' | 'other';

export const isToolRole = (role: FileRole): role is ToolRole => role !== 'manifest' && role !== 'dockerfile' && role !== 'other';

export const isYaml = (name: string): boolean => /\.ya?ml$/i.test(name);
const isChartFile = (name: string): boolean => name === 'Chart.yaml' || name.endsWith('/Chart.yaml');
export const isKustomization = (name: string): boolean => /^(?:kustomization\.ya?ml|Kustomization)$/.test(baseName(name));

/** Notepad saves `web.yaml` as `web.yaml.txt`, and Windows hides that. Beside a `web.yaml`, it is only a copy. */
export function hasManifestName(name: string, files: readonly Pick<FileText, 'name'>[]): boolean {
  if (/\.ya?ml\.txt$/i.test(name)) return !files.some((file) => `${file.name}.txt` === name);
  return /\.(?:ya?ml|json)$/i.test(name);
}

/** The start of a file is enough to tell its role, which is asked for after every edit. */
export const SAMPLE_LENGTH = 50_000;

const PIPELINE_PATH = /(?:^|\/)(?:\.github\/|\.circleci\/|(?:\.gitlab-ci|\.travis|\.drone|azure-pipelines|cloudbuild|buildspec)\.ya?ml$)/;
const COMPOSE_NAME = /^(?:docker-)?compose(?:[._-].*)?\.ya?ml$/i;
const VALUES_NAME = /^(?:.*[.-])?values(?:[.-].*)?\.ya?ml$/i;
/** `{{ .Values.image }}` or `{{- include "shop.name" . }}`, but not the `{{ $labels.pod }}` of an alerting rule. */
const HELM_ACTION = /^[^#\n]*\{\{[^}\n]*(?:\.(?:Values|Release|Chart)\.|\binclude ")/m;
/** Also matches the line in JSON, indented or with a full-width colon, so that a manifest with a mistake stays a manifest. */
const API_VERSION = /(?:^|[{,])[\s"'-]{0,40}apiVersion["']? *[:：] *["']?[a-z]/im;
const KUBECONFIG_KIND = /^kind: *["']?Config\b|^[ \t]*"kind": *"Config"/m;

/** Returns the folder of the Helm chart that a file belongs to. */
export function chartOf(name: string, files: readonly Pick<FileText, 'name'>[]): string | undefined {
  const charts = files.filter((file) => isChartFile(file.name)).map((file) => folderOf(file.name));
  const isPart = (chart: string): boolean => {
    const inside = name.slice(chart === '' ? 0 : chart.length + 1);
    return (
      /^(?:templates|charts|crds|files)\/|^(?:Chart\.(?:yaml|lock)|\.helmignore|values\.schema\.json)$|\.tpl$/.test(inside) ||
      VALUES_NAME.test(inside)
    );
  };
  return charts.find((chart) => isBelow(chart, name) && isPart(chart));
}

/** Recognises the tools whose files have an apiVersion, as manifests do. */
function roleByApiVersion(text: string): ToolRole | undefined {
  const group = /^apiVersion: *["']?([\w.-]+)\//m.exec(text)?.[1];
  if (group === 'kustomize.config.k8s.io') return 'kustomization';
  if (group === 'skaffold') return 'skaffold';
  if (group === 'kind.x-k8s.io') return 'kindCluster';

  // A file that also has objects for the API server stays a manifest.
  const groups = Array.from(text.matchAll(/^apiVersion: *["']?([\w.-]+)/gm), ([, each = '']) => each);
  if (group === undefined || !groups.every(isConfigGroup)) return undefined;
  return group === SCHEDULER_CONFIG_GROUP ? 'schedulerConfig' : 'programConfig';
}

export const hasComposeName = (name: string): boolean => COMPOSE_NAME.test(baseName(name));

/** Recognises the tools whose files have no kind, by their names or their top-level keys. */
function roleWithoutKind(name: string, text: string): ToolRole | undefined {
  const has = (...keys: readonly string[]): boolean => keys.every((key) => new RegExp(`^["']?${key}["']?:`, 'm').test(text));
  if (has('kind') || has('metadata', 'spec')) return undefined;

  if (isChartFile(name) || has('apiVersion', 'name', 'version')) return 'helmChart';
  if (has('apiVersion')) return undefined;
  if (PIPELINE_PATH.test(name) || has('on', 'jobs')) return 'pipeline';
  if (VALUES_NAME.test(baseName(name)) || has('replicaCount', 'image')) return 'helmValues';
  if (hasComposeName(name) || has('services')) return 'compose';
  return /^(?:- | {2})hosts:/m.test(text) && /^ {2}(?:tasks|roles):/m.test(text) ? 'playbook' : undefined;
}

/**
 * Returns what a file is for. In doubt it is a manifest, so that kubectl and the editor's advice get to explain its mistakes. Only in a
 * project does a manifest have to look like one.
 */
export function roleOf({ name, text: whole }: FileText, files: readonly Pick<FileText, 'name'>[]): FileRole {
  const type = fileTypeOf(name);
  if (type === 'dockerfile') return type;
  if (isSheetFile({ name, text: whole.slice(0, SAMPLE_LENGTH) })) return 'markdown';
  if (type !== 'manifest') return 'other';
  if (isKustomization(name)) return 'kustomization';

  const text = whole.slice(0, SAMPLE_LENGTH);
  if (isBinaryFile({ name, text })) return 'other';

  const isInProject = projectOf(name) !== undefined;
  const isInTemplates = /(?:^|\/)templates\//.test(name) && text.includes('{{') && chartOf(name, files) !== undefined;
  if (isInTemplates) return 'helmTemplate';
  if (!isInProject && readsAsSheet(text)) return 'markdown';
  if (isInProject && KUBECONFIG_KIND.test(text) && text.includes('clusters') && !text.includes('metadata')) return 'settings';
  if (isInProject && !isYaml(name)) return /\.(?:json|txt)$|\/[^.]+$/i.test(name) && API_VERSION.test(text) ? 'manifest' : 'other';
  if (HELM_ACTION.test(text) && !/^kind: *ConfigMap/m.test(text)) return 'helmTemplate';

  const role = roleByApiVersion(text) ?? roleWithoutKind(name, text);
  if (role) return role;

  const hasContent = /^ *[^#\s]/m.test(text.replaceAll(/^---/gm, ''));
  const looksLikeManifest = API_VERSION.test(text) || /^(?:kind|metadata|spec) *[:：]/im.test(text);
  if (!looksLikeManifest && !isInProject && (hasNodeOutput(text) || hasSchedulingFailure(text))) return 'output';
  return isInProject && hasContent && text.includes(':') && !looksLikeManifest ? 'settings' : 'manifest';
}
