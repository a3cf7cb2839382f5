// Finds what an author has left for the reader to fill in, such as `<pod-name>`, and the objects that fit.
import {
  type Cluster,
  type StoredObject,
  type Substitution,
  clusterAddressOf,
  externalAddressOf,
  inReachOf,
  listNodes,
  listObjects,
  nameOfObject,
  nodeAddressOf,
  nodePortsOf,
} from './objects.ts';

const PLACEHOLDERS = [
  // `<pod-name>` and `<Pod 名称>`, but not `<<EOF` or `< in.txt >`
  /(?<!<)<\p{L}(?:[\p{L}\d _./'-]{0,60}[\p{L}\d])?>/u,
  // `[pod name]` and `{pod-name}`, but not the brackets of JSONPath or of a variable
  /(?<=[\s/:=])(?:\[[A-Za-z][\w -]{1,40}\]|\{\{? ?[A-Za-z][\w-]{1,40} ?\}\}?)(?=$|[\s/:])/u,
  // `POD_NAME` and `YOUR-NODE-IP`
  /(?<=[\s/:])(?:[A-Z]+[_-])*(?:POD|NODE|SERVICE|CLUSTER|EXTERNAL|DEPLOYMENT|CONTAINER)(?:[_-]?(?:NAME|IP|PORT|ID))?(?=$|[\s/:])/u,
  // `pod名称`
  /(?<=[\s/:])[A-Za-z]*\p{Script=Han}[\p{Script=Han}A-Za-z]*(?=$|[\s/:])/u,
];
const PLACEHOLDER = new RegExp(PLACEHOLDERS.map(({ source }) => source).join('|'), 'gu');

export const hasPlaceholder = (text: string): boolean => text.search(PLACEHOLDER) >= 0;

type Lookup = (cluster: Cluster, command: string, placeholder: string) => Promise<readonly (string | undefined)[]>;

/** Puts first the objects that the placeholder mentions, as `<nginx-pod>` does. */
function mentionedFirst(objects: readonly StoredObject[], placeholder: string): readonly StoredObject[] {
  const words = placeholder.toLowerCase().match(/[a-z\d]{2,}/g) ?? [];
  const telling = words.filter((word) => !/^(?:pod|name|service|svc|your|the|of|ip)$/.test(word));
  const score = (object: StoredObject): number => telling.filter((word) => nameOfObject(object).includes(word)).length;
  return objects.toSorted((a, b) => score(b) - score(a));
}

const valuesOf =
  (kind: string, valueOf: (object: StoredObject) => string | undefined | readonly string[] = nameOfObject): Lookup =>
  async (cluster, command, placeholder) =>
    mentionedFirst(inReachOf(command, await listObjects(cluster, kind)), placeholder).flatMap(valueOf);

const nodeAddresses: Lookup = async (cluster) => (await listNodes(cluster)).map(nodeAddressOf);

/** The first pattern that matches a placeholder's words says what it stands for. */
const MEANINGS: readonly (readonly [RegExp, Lookup])[] = [
  [/node.?port|节点端口/, valuesOf('services', nodePortsOf)],
  [/pod.*(?:ip|addr|地址)|ip.*pod/, valuesOf('pods', ({ status }) => status?.podIP)],
  [/(?:external|balancer|\blb).*(?:ip|addr)/, valuesOf('services', externalAddressOf)],
  [/(?:cluster|service|svc|服务).*(?:ip|addr|地址)/, valuesOf('services', clusterAddressOf)],
  [/(?:node|minikube|host|worker|master|public|节点|主机).*(?:ip|addr|地址)/, nodeAddresses],
  [/container|容器/, valuesOf('pods', ({ spec }) => spec?.containers?.map(({ name }) => name))],
  [/pod/, valuesOf('pods')],
  [/node|worker|节点/, async (cluster) => (await listNodes(cluster)).map(nameOfObject)],
  [/namespace|\bns\b|命名空间/, valuesOf('namespaces')],
  [/deploy/, valuesOf('deployments')],
  [/replica.?set|\brs\b/, valuesOf('replicasets')],
  [/service(?!.?account)|svc|服务/, valuesOf('services')],
];

/** Returns the kind that the command expects at a place: `pods` after `logs`, and `cm` after `describe cm`. */
function kindExpected(before: string): string | undefined {
  const words = before.replaceAll(/\s(?:-n|--namespace|-c)[ =]\S+|\s-\S+/g, '').trimEnd();
  if (/(?:-n|--namespace)[ =]$/.test(before)) return 'namespaces';
  if (/\s(?:-[a-hj-su-z]|--\S+=) ?$/.test(before) && !/ logs -[fp] $/.test(before)) return undefined;
  if (/\s(?:logs|exec|attach|port-forward|debug)$/.test(words)) return 'pods';
  if (/\s(?:drain|cordon|uncordon)$/.test(words)) return 'nodes';
  return /\s(?:get|describe|delete|edit|label|annotate|scale|patch|expose|taint|top|status|history|undo) ([a-z.]+)\/?$/.exec(words)?.[1];
}

async function choicesFor(placeholder: string, before: string, command: string, cluster: Cluster): Promise<readonly string[]> {
  // The reader chooses the name of a new object.
  if (/\s(?:run|create \w+) $/.test(before)) return [];

  const kind = kindExpected(before);
  const words = kind !== undefined && /^(?:no|nodes?)$/.test(kind) ? 'node' : placeholder.toLowerCase();
  const meaning = MEANINGS.find(([pattern]) => pattern.test(words))?.[1];
  const isNodePort = before.endsWith(':') && /port|端口/.test(words) && /node|minikube|节点/i.test(before);
  const lookUp = isNodePort ? valuesOf('services', nodePortsOf) : kind === undefined || words === 'node' ? meaning : valuesOf(kind);
  return [...new Set(await lookUp?.(cluster, command, placeholder))].filter((value) => value !== undefined);
}

export async function placeholders(command: string, cluster: Cluster): Promise<readonly Substitution[]> {
  // Quoted text and comments are data, such as HTML or JSONPath.
  const masked = command.replaceAll(/"[^"]*"|'[^']*'|\s#.*/g, (data) => '_'.repeat(data.length));
  if (/^(?:echo|printf|cd|mkdir|ls|cat|grep)\b[^<]*$/.test(masked)) return [];

  const found: Substitution[] = [];
  for (const { 0: from, index } of masked.matchAll(PLACEHOLDER)) {
    const before = command.slice(0, index);
    const isSearched = /\s(?:grep|echo|printenv)\s[^|;]*$/.test(before) && !from.startsWith('<');
    if (!isSearched) found.push({ from, choices: await choicesFor(from, before, command, cluster) });
  }
  return found;
}

/** Finds the variables, such as `$POD_NAME`, that stand for an object and that the sheet never sets. */
export async function unsetVariables(
  command: string,
  isSet: (name: string) => boolean,
  cluster: Cluster,
): Promise<readonly Substitution[]> {
  const found: Substitution[] = [];
  for (const { 0: from, 1: name = '', index } of command.matchAll(/(?<=[\s/:])\$\{?(\w*(?:POD|NODE)\w*)\}?/gi)) {
    const choices = isSet(name) ? [] : await choicesFor(name, command.slice(0, index), command, cluster);
    if (choices.length > 0) found.push({ from, choices });
  }
  return found;
}
