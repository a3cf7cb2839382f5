// Emulates `minikube` as tutorials use it. Queries describe the existing cluster. Commands that start, build or open something print the
// Wheelhouse equivalent.
import type { ProgramResult } from './output.ts';

/** The translation keys under `minikube`. */
export type MinikubeText = 'runs' | 'dashboard' | 'service' | 'tunnel' | 'addon' | 'end' | 'other';

export interface MinikubeEnvironment {
  readonly kubectl: (args: readonly string[]) => Promise<ProgramResult>;
  readonly ssh: (args: readonly string[]) => Promise<ProgramResult>;
  readonly say: (text: MinikubeText) => string;
}

const STATUS = 'minikube\ntype: Control Plane\nhost: Running\nkubelet: Running\napiserver: Running\nkubeconfig: Configured\n\n';
const ADDRESS = '{.items[0].status.addresses[?(@.type=="InternalIP")].address}';
const NODE_PORTS = '{range .spec.ports[*]}{.nodePort}{"\\n"}{end}';

const out = (stdout: string): ProgramResult => ({ stdout, stderr: '', exitCode: 0 });

export async function minikube(
  [verb = '', ...args]: readonly string[],
  { kubectl, ssh, say }: MinikubeEnvironment,
): Promise<ProgramResult> {
  const told = (text: MinikubeText): ProgramResult => ({ ...out(`${say(text)}\n`), isProse: true });
  const address = async (): Promise<string> => (await kubectl(['get', 'nodes', '-o', `jsonpath=${ADDRESS}`])).stdout.trim();
  switch (verb) {
    case 'ip':
      return out(`${await address()}\n`);
    case 'status':
      return out(STATUS);
    case 'start':
    case 'create':
      return told('runs');
    case 'dashboard':
      return told('dashboard');
    case 'tunnel':
      return told('tunnel');
    case 'addons':
      return told('addon');
    case 'stop':
    case 'delete':
      return told('end');
    case 'kubectl':
      return kubectl(args[0] === '--' ? args.slice(1) : args);
    case 'ssh': {
      const command = args[0] === '--' ? args.slice(1) : args;
      const name = (await kubectl(['get', 'nodes', '-o', 'jsonpath={.items[0].metadata.name}'])).stdout;
      return ssh([name, ...command]);
    }
    case 'service': {
      const found = await kubectl(['get', 'service', ...args.filter((arg) => arg !== '--url'), '-o', `jsonpath=${NODE_PORTS}`]);
      if (found.exitCode !== 0) return found;
      const host = await address();
      const urls = found.stdout.split('\n').flatMap((port) => (port === '' ? [] : [`http://${host}:${port}\n`]));
      return { ...out(urls.join('')), stderr: args.includes('--url') && urls.length > 0 ? '' : `${say('service')}\n` };
    }
    default:
      return { stdout: '', stderr: `${say('other')}\n`, exitCode: 1 };
  }
}
