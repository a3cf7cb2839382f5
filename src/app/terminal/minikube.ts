// Emulates `minikube` and `kind` as tutorials use them. Queries describe the existing cluster, images are loaded by the workstation, and
// add-ons are manifests. Commands that start or open something print the Wheelhouse equivalent.
//
// Every profile and cluster name means this cluster. Loading an image that was never built loads the public image or a stand-in, where the
// real commands fail.
import { minikubeIngress } from '#lib/catalog/addons/ingress-nginx.ts';
import { MINIKUBE_ADDONS } from '#lib/catalog/addons/minikube.ts';
import { parseLeniently } from '#lib/go/lenient-flags.ts';
import { kubectl } from './kubectl.ts';
import { dockerEnv, imageBuild } from './minikube-docker.ts';
import { minikubeKubectl } from './minikube-kubectl.ts';
import { addNode } from './minikube-node.ts';
import { notSimulated } from './missing-programs.ts';
import { type ProgramResult, failed, out } from './output.ts';
import { type Process, type TerminalProgram, type TextKey, asResult, refuse } from './process.ts';

const ADDRESS = '{.items[0].status.addresses[?(@.type=="InternalIP")].address}';
const NODE_PORTS = '{range .spec.ports[*]}{.nodePort}{"\\n"}{end}';
const EXIT_CODE_STOPPED = 2;
const EXIT_CODE_UNREACHABLE = 115;
/** minikube tries again for a moment before it gives up on a Service. */
const SERVICE_WAIT_SECONDS = '5';

/** The commands that have nothing to do here. They succeed, so that a script goes on. */
const NEEDLESS = new Map<string, TextKey>([
  ['start', 'minikube.runs'],
  ['create', 'minikube.runs'],
  ['dashboard', 'minikube.dashboard'],
  ['tunnel', 'minikube.tunnel'],
  ['addons', 'minikube.addon'],
  ['stop', 'minikube.end'],
  ['delete', 'minikube.end'],
]);
const ADDON_VERBS = new Map([
  ['enable', ['apply']],
  ['disable', ['delete', '--ignore-not-found']],
]);
const IMAGE_COMMANDS = /^(?:image|load|cache|podman-env)$/;

function explain(program: string, verb: string, { around }: Process): ProgramResult {
  const name = `${program} ${verb}`.trim();
  const text = NEEDLESS.get(verb);
  if (text) return { ...out(`${around.say(text, { name })}\n`), isProse: true, isSkipped: true };
  return refuse(around.say(IMAGE_COMMANDS.test(verb) ? 'minikube.images' : 'minikube.other', { name }));
}

/** Adds the context that kind would add, because tutorials go on to name it. */
async function addKindContext(args: readonly string[], process: Process): Promise<ProgramResult> {
  const context = `kind-${parseLeniently(args, 'n|name=').value('n', 'name') ?? 'kind'}`;
  const added = await kubectl(['config', 'set-context', context, '--cluster=kubernetes', '--user=kubernetes-admin'], process);
  if (added.exitCode !== 0) return added;
  const said = explain('kind', 'create', process);
  return { ...said, stdout: `${said.stdout}${process.around.say('minikube.context', { context })}\n` };
}

const loadImages = (program: 'minikube' | 'kind', args: readonly string[], { around, hear, signal }: Process): Promise<ProgramResult> =>
  around.kubectl({ program, args, files: [] }, hear, signal).then(asResult);

export const kind: TerminalProgram = ([verb = '', ...args], process) => {
  if (verb === 'load' && args[0] === 'docker-image') return loadImages('kind', [verb, ...args], process);
  if (verb === 'create') return addKindContext(args, process);
  return verb === 'delete' || verb === 'load' ? explain('kind', verb, process) : notSimulated('kind', process);
};

async function status(process: Process): Promise<ProgramResult> {
  const isUp = (await process.around.runReadOnly({ args: ['get', '--raw', '/version'], files: [] })).exitCode === 0;
  const lines = `host: Running\nkubelet: Running\napiserver: ${isUp ? 'Running' : 'Stopped'}\nkubeconfig: Configured`;
  return out(`minikube\ntype: Control Plane\n${lines}\n\n`, isUp ? 0 : EXIT_CODE_STOPPED);
}

async function firstNodeAddress({ around }: Process): Promise<string> {
  return (await around.runReadOnly({ args: ['get', 'nodes', '-o', `jsonpath=${ADDRESS}`], files: [] })).stdout.trim();
}

/** Applies or deletes an add-on's manifest. kubectl's output is shown only if it fails. */
async function addons(args: readonly string[], process: Process): Promise<ProgramResult> {
  const { around, signal } = process;
  const [action = '', name = ''] = parseLeniently(args, 'p|profile=').words;
  const verb = ADDON_VERBS.get(action);
  const manifest = verb && (name === 'ingress' ? minikubeIngress(await firstNodeAddress(process)) : MINIKUBE_ADDONS.get(name));
  if (!verb || !manifest) return explain('minikube', 'addons', process);

  const result = asResult(await around.kubectl({ args: [...verb, '-f', manifest.name], files: [manifest] }, () => undefined, signal));
  return result.exitCode === 0 ? out(`* The '${name}' addon is ${action}d\n`) : result;
}

/** Asks with a request that the page shows. */
async function shownNodeAddress(process: Process): Promise<string> {
  return (await kubectl(['get', 'nodes', '-o', `jsonpath=${ADDRESS}`], process)).stdout.trim();
}

/** Whether the Service that `target` names selects a running pod. One without a selector has its endpoints from elsewhere. */
async function hasRunningPod(target: readonly string[], { around }: Process): Promise<boolean> {
  const get = async (...args: readonly string[]): Promise<string> =>
    (await around.runReadOnly({ args: ['get', ...args], files: [] })).stdout;
  const [namespace = '', labels] = (await get('service', ...target, '-o', 'jsonpath={.metadata.namespace} {.spec.selector}')).split(' ');
  if (!labels) return true;

  const selector = Object.entries(JSON.parse(labels) as Record<string, string>).map(([key, value]) => `${key}=${value}`);
  return (await get('pods', '-n', namespace, '-l', selector.join(), '--field-selector=status.phase=Running', '-o', 'name')) !== '';
}

async function service(args: readonly string[], process: Process): Promise<ProgramResult> {
  const { around } = process;
  if (args[0] === 'list' || args.includes('--all')) return explain('minikube', `service ${args.join(' ')}`, process);
  const target = args.filter((arg) => arg !== '--url');
  const found = await kubectl(['get', 'service', ...target, '-o', `jsonpath=${NODE_PORTS}`], process);
  if (found.exitCode !== 0) return found;

  const host = await shownNodeAddress(process);
  const urls = found.stdout.split('\n').flatMap((port) => (port === '' ? [] : [`http://${host}:${port}\n`]));
  if (urls.length === 0) return refuse(around.say('minikube.noNodePort'));

  if (!(await hasRunningPod(target, process))) {
    await process.run(['sleep', SERVICE_WAIT_SECONDS], undefined, process.hear);
    const [name] = parseLeniently(target, 'n|namespace=').words;
    const error = `X Exiting due to SVC_UNREACHABLE: service not available: no running pod for service ${name} found`;
    if (!(await hasRunningPod(target, process))) return failed(error, EXIT_CODE_UNREACHABLE);
  }
  return { ...out(urls.join('')), stderr: args.includes('--url') ? '' : `${around.say('minikube.service')}\n` };
}

/** Drops `-p NAME` before the command, because every profile is this cluster. */
function withoutProfile(words: readonly string[]): readonly string[] {
  if (words[0] === '-p' || words[0] === '--profile') return words.slice(2);
  return /^(?:-p|--profile)=/.test(words[0] ?? '') ? words.slice(1) : words;
}

export const minikube: TerminalProgram = async (given, process) => {
  const [verb = '', ...args] = withoutProfile(given);
  const { around, hear, signal } = process;
  const command = (words: readonly string[]): readonly string[] => (words[0] === '--' ? words.slice(1) : words);
  if (verb === 'ip' && args.length === 0) return out(`${await shownNodeAddress(process)}\n`);
  if (verb === 'image' && args[0] === 'load') return loadImages('minikube', [verb, ...args], process);
  if (verb === 'image' && args[0] === 'build') return imageBuild(args.slice(1), process);
  if (verb === 'docker-env') return dockerEnv(args, await firstNodeAddress(process));
  if (verb === 'addons') return addons(args, process);
  if (verb === 'node' && args[0] === 'add') return addNode(args.slice(1), process);
  if (verb === 'status') return status(process);
  if (verb === 'kubectl') return minikubeKubectl(args, process);
  if (verb === 'ssh') {
    const isNamed = args[0] === '-n' || args[0] === '--node';
    const name = isNamed ? (args[1] ?? '') : (await kubectl(['get', 'nodes', '-o', 'jsonpath={.items[0].metadata.name}'], process)).stdout;
    return asResult(
      await around.kubectl({ program: 'ssh', args: [name, ...command(args.slice(isNamed ? 2 : 0))], files: [] }, hear, signal),
    );
  }
  if (verb === 'service') return service(args, process);
  return explain('minikube', verb === 'ip' || verb === 'node' ? `${verb} ${args.join(' ')}` : verb, process);
};
