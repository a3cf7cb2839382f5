// Finds this cluster's counterparts of the author's addresses and node ports. The output that the sheet shows tells whose they were.
import { podsLike } from './names.ts';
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

const CLIENT = /(?:^|[\s(;"'])(?:curl|wget|ping|nc|telnet|ab|hey|http|mysql|redis-cli)\s/;
/** Captures a host that is an address or this machine, and its port. */
const ADDRESS = /(?<![\w.])((?:\d{1,3}\.){3}\d{1,3}|localhost)(?::(\d+))?(?![\w.])/g;
const NODE_PORT = /(?<=:)3[0-2]\d{3}(?!\d)/g;
const LOOPBACK = /^(?:localhost$|127\.|0\.0\.0\.0$)/;
/** The usual ranges of kubeadm, minikube and k3s. */
const SERVICE_RANGE = /^10\.(?:9[6-9]|10\d|11[01]|43)\./;
const MINIKUBE_RANGE = /^192\.168\.(?:39|49|59|64|99)\./;
const POD_RANGE = /^(?:10\.(?:244|42|32)|172\.17)\./;

interface Objects {
  readonly pods: readonly StoredObject[];
  readonly services: readonly StoredObject[];
  readonly nodes: readonly StoredObject[];
}

/** Returns the first two words of the printed rows that have a value, the last row first. One is a name, and the other may be a namespace. */
function namesInRowWith(value: string, printed: string): readonly string[] {
  const pattern = new RegExp(String.raw`[\s:]${value.replaceAll('.', String.raw`\.`)}(?![\d.])`);
  const rows = printed.split('\n').filter((line) => pattern.test(line));
  return rows
    .toReversed()
    .flatMap((row) => row.trim().split(/\s+/, 2))
    .map((word) => word.replace(/^\w+\//, ''));
}

function addressChoices(
  address: string,
  port: string,
  printed: string,
  { pods, services, nodes }: Objects,
): readonly (string | undefined)[] {
  if (`:${port}`.match(NODE_PORT)) return nodes.map(nodeAddressOf);
  if (LOOPBACK.test(address)) return [];

  const names = namesInRowWith(address, printed);
  const [service] = names.flatMap((name) => services.filter((each) => nameOfObject(each) === name));
  const namedPods = names.map((name) => podsLike(name, pods)).find((like) => like.length > 0) ?? [];
  if (namedPods.length > 0 && !(service && SERVICE_RANGE.test(address))) return namedPods.map(({ status }) => status?.podIP);
  if (service) return [SERVICE_RANGE.test(address) ? undefined : externalAddressOf(service), clusterAddressOf(service)];

  if (MINIKUBE_RANGE.test(address)) return nodes.map(nodeAddressOf);
  if (POD_RANGE.test(address)) return pods.map(({ status }) => status?.podIP);
  const hasPort = ({ spec }: StoredObject): number => Number(spec?.ports?.some((each) => String(each.port) === (port || '80')) ?? false);
  return SERVICE_RANGE.test(address) ? services.toSorted((a, b) => hasPort(b) - hasPort(a)).map(clusterAddressOf) : [];
}

/** `printed` is the output that the sheet shows up to this command. */
export async function addresses(command: string, printed: () => string, cluster: Cluster): Promise<readonly Substitution[]> {
  const hosts = [...command.matchAll(ADDRESS)];
  const ports = command.match(NODE_PORT) ?? [];
  if (!CLIENT.test(command) || hosts.length + ports.length === 0) return [];

  const [pods, services] = [await listObjects(cluster, 'pods'), await listObjects(cluster, 'services')];
  const nodes = await listNodes(cluster);
  const existing = new Set([
    ...pods.map(({ status }) => status?.podIP),
    ...services.flatMap((service) => [clusterAddressOf(service), externalAddressOf(service), ...nodePortsOf(service)]),
    ...nodes.map(nodeAddressOf),
  ]);
  const own = { pods: inReachOf('', pods), services: inReachOf('', services), nodes };

  const ofHosts = hosts.map(([, from = '', port = '']) => ({ from, choices: addressChoices(from, port, printed(), own) }));
  const ofPorts = ports.map((from) => {
    const names = namesInRowWith(from, printed());
    return {
      from,
      choices: [...names.flatMap((name) => own.services.filter((each) => nameOfObject(each) === name)), ...own.services].flatMap(
        nodePortsOf,
      ),
    };
  });
  return [...ofHosts, ...ofPorts]
    .map(({ from, choices }) => ({ from, choices: [...new Set(choices)].filter((choice) => choice !== undefined) }))
    .filter(({ from, choices }) => choices.length > 0 && !existing.has(from));
}
