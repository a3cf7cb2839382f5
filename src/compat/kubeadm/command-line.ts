// kubeadm's command line in a cluster before version 4.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { flagList } from '#lib/go/flag-list.ts';
import { parseLeniently } from '#lib/go/lenient-flags.ts';
import { exitCodeOf } from '#sim/software/system/command.ts';
import { exitWith } from '#sim/software/system/output.ts';
import { join } from '#sim/software/kubeadm/join.ts';
import { reset } from '#sim/software/kubeadm/reset.ts';
import { type Run } from '#sim/software/kubeadm/run.ts';
import { token } from '#sim/software/kubeadm/tokens.ts';
import { version } from '#sim/software/kubeadm/version.ts';
import type { ProgramProcess } from '#sim/linux/process.ts';
import { OlderRun, olderInit } from './run.ts';

interface Command {
  readonly usage: string;
  readonly run: (run: Run) => void;
  /** The most positional arguments after its name. */
  readonly words: number;
  /** A `flagList`. */
  readonly flags: string;
}

const ON_MACHINE = 'ignore-preflight-errors= cri-socket=';
const INIT_FLAGS = `pod-network-cidr= service-cidr= apiserver-advertise-address= control-plane-endpoint= kubernetes-version= token= token-ttl= ${ON_MACHINE}`;
const JOIN_FLAGS = `token= discovery-token= discovery-token-ca-cert-hash= ${ON_MACHINE} discovery-token-unsafe-skip-ca-verification`;
const COMMANDS: ReadonlyMap<string, Command> = new Map([
  ['init', { usage: 'init', run: olderInit, words: 0, flags: INIT_FLAGS }],
  ['join', { usage: 'join HOST:PORT', run: join, words: 1, flags: JOIN_FLAGS }],
  ['reset', { usage: 'reset', run: reset, words: 0, flags: `${ON_MACHINE} f force` }],
  ['token', { usage: 'token create|delete|generate|list [TOKEN]', run: token, words: 2, flags: 'ttl= print-join-command' }],
  ['version', { usage: 'version', run: version, words: 0, flags: 'o= output=' }],
]);

function usageOf({ usage, flags }: Command): string {
  const lines = flagList(flags).flatMap(({ name }) => (name.length > 1 ? `\n    --${name}` : []));
  return `  kubeadm ${usage}${lines.join('')}`;
}

export function kubeadm(given: readonly string[], process: ProgramProcess): number {
  const [name = 'help'] = given;
  const command = COMMANDS.get(name);
  const usage = `Usage:\n${(command ? [command] : [...COMMANDS.values()]).map(usageOf).join('\n')}`;
  if (name === 'help' || given.includes('--help') || given.includes('-h')) return exitWith(process, usage);
  if (!command) return exitWith(process, `error: ${DOES_NOT_SIMULATE} "kubeadm ${name}".\n${usage}`, 1);
  const flags = `${command.flags} v=`;
  const args = parseLeniently(given, flags);
  const known = flagList(flags).map((flag) => flag.name);
  const unknown =
    given.find((word) => word.startsWith('-') && !known.includes(word.replace(/^--?|=.*/g, ''))) ?? args.words[command.words + 1];
  if (unknown !== undefined) return exitWith(process, `error: "${unknown}" is unknown, or ${DOES_NOT_SIMULATE} it.\n${usage}`, 1);
  return exitCodeOf(process, () => command.run(new OlderRun(process, args)));
}
