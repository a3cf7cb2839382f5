// The charts that stand in for those of every repository.
import { nearest } from '../../base/spelling.ts';
import type { FileText } from '../../kubectl/messages.ts';
import { MYSQL_FILES } from './mysql.ts';
import { NGINX_FILES } from './nginx.ts';
import { REDIS_FILES } from './redis.ts';

export interface StandIn {
  readonly name: string;
  readonly version: string;
  readonly appVersion: string;
  readonly description: string;
  readonly files: readonly FileText[];
}

export const REPOSITORY_NOTE = 'Wheelhouse contacts no repository. Each one holds its stand-in charts: nginx, redis and mysql.';

export const standInNote = (reference: string): string => `Wheelhouse uses its own small chart as a stand-in for ${reference}.`;

const helpers = (name: string): string => `{{/* RELEASE-CHART, or just RELEASE if that has the chart's name in it. */}}
{{- define "${name}.fullname" -}}
{{- $joined := contains .Chart.Name .Release.Name | ternary .Release.Name (print .Release.Name "-" .Chart.Name) }}
{{- .Values.fullnameOverride | default $joined }}
{{- end }}

{{- define "${name}.labels" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "${name}.image" -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end }}
`;

function standIn(name: string, version: string, appVersion: string, what: string, own: Readonly<Record<string, string>>): StandIn {
  const description = `Stand-in chart: ${what}`;
  const chart = `apiVersion: v2\nname: ${name}\ndescription: "${description}"\nversion: ${version}\nappVersion: "${appVersion}"\n`;
  const texts = { 'Chart.yaml': chart, 'templates/_helpers.tpl': helpers(name), ...own };
  return { name, version, appVersion, description, files: Object.entries(texts).map(([path, text]) => ({ name: path, text })) };
}

/** A chart's newest version comes first. */
export const STAND_INS: readonly StandIn[] = [
  standIn('mysql', '1.0.0', '8.4', 'a MySQL server', MYSQL_FILES),
  standIn('nginx', '1.1.0', '1.28', 'a web server', NGINX_FILES),
  standIn('nginx', '1.0.0', '1.27', 'a web server', NGINX_FILES),
  standIn('redis', '1.0.0', '7.4', 'Redis, with replicas', REDIS_FILES),
];

/** Returns the versions of a chart, newest first. The web server stands in for any other name, unless that looks like a slip. */
export function standInsFor(name: string): readonly StandIn[] {
  const own = STAND_INS.filter((each) => each.name === name);
  const names = STAND_INS.map((each) => each.name);
  if (own.length > 0 || nearest(name, names) !== undefined || !/^[a-z][a-z\d-]*$/.test(name)) return own;

  const renamed = (file: FileText): FileText =>
    file.name === 'Chart.yaml' ? { ...file, text: file.text.replace('name: nginx', `name: ${name}`) } : file;
  return STAND_INS.filter((each) => each.name === 'nginx').map((each) => ({ ...each, name, files: each.files.map(renamed) }));
}
