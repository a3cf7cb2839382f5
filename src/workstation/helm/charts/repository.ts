// The charts that stand in for those of every repository.
import { SMALLER_CHART } from '#lib/kubernetes/messages/phrases.ts';
import { nearest } from '#lib/base/spelling.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import { INGRESS_NGINX_FILES } from './ingress-nginx.ts';
import { MYSQL_FILES } from './mysql.ts';
import { NGINX_FILES, OTHER_APPLICATION_FILES } from './nginx.ts';
import { REDIS_FILES } from './redis.ts';

export interface StandIn {
  readonly name: string;
  readonly version: string;
  readonly appVersion: string;
  readonly description: string;
  readonly files: readonly FileText[];
}

export const REPOSITORY_NOTE = 'Wheelhouse contacts no repository. Each one holds its stand-in charts: nginx, redis and mysql.';

export const standInNote = (reference: string): string => `${SMALLER_CHART} as a stand-in for ${reference}.`;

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

/** Only a repository that is named after it lists this chart. */
export const INGRESS_NGINX = standIn('ingress-nginx', '4.15.1', '1.15.1', 'the ingress-nginx controller', INGRESS_NGINX_FILES);

/** The names under which repositories offer an Ingress controller that is based on nginx. */
const INGRESS_NGINX_NAMES: readonly string[] = ['ingress-nginx', 'nginx-ingress', 'nginx-ingress-controller'];

const WEB_SERVERS = STAND_INS.filter(({ name }) => name === 'nginx').map(({ version, appVersion }) =>
  standIn('nginx', version, appVersion, 'a web server', OTHER_APPLICATION_FILES),
);

/** Whether a repository may have a chart of this name, which is not a slip for one of the stand-ins. */
export function isChartName(name: string): boolean {
  const names = STAND_INS.map((each) => each.name);
  return nearest(name, names) === undefined && /^[a-z][a-z\d-]*$/.test(name);
}

function renamed(chart: StandIn, name: string): StandIn {
  const rename = (file: FileText): FileText =>
    file.name === 'Chart.yaml' ? { ...file, text: file.text.replace(`name: ${chart.name}`, `name: ${name}`) } : file;
  return { ...chart, name, files: chart.files.map(rename) };
}

/** Returns the versions of a chart, newest first. The web server stands in for an application that has no chart here. */
export function standInsFor(name: string): readonly StandIn[] {
  const own = STAND_INS.filter((each) => each.name === name);
  if (own.length > 0 || !isChartName(name)) return own;
  return (INGRESS_NGINX_NAMES.includes(name) ? [INGRESS_NGINX] : WEB_SERVERS).map((chart) => renamed(chart, name));
}
