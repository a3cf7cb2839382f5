// The docker command on a node.
import { readDockerLine } from '../../../../shell/programs/docker-line.ts';
import type { DockerCommand } from '../../../../shell/programs/docker-line.ts';
import type { ProgramProcess } from '../../shell/process.ts';
import { CliError, Suspended } from './client.ts';
import type { CliCommand } from './client.ts';
import { attach, cp, exec, kill, logs, restart, rm, start, stop } from './containers.ts';
import { build, pull, push, rmi, tag } from './images.ts';
import { history, images, inspect, port, ps } from './listings.ts';
import { run } from './run.ts';

const VERSION = '28.5.1';

const print =
  (text: string): CliCommand =>
  (_, process) => {
    process.emit(`${text}\n`);
    return 0;
  };

const COMMANDS: Readonly<Record<DockerCommand, CliCommand>> = {
  attach,
  build,
  cp,
  exec,
  history,
  images,
  inspect,
  kill,
  login: print('Login Succeeded'),
  logs,
  port,
  ps,
  pull,
  push,
  restart,
  rm,
  rmi,
  run,
  start,
  stop,
  tag,
  version: print(`Docker version ${VERSION}, simulated by Wheelhouse`),
};

export function docker(args: readonly string[], process: ProgramProcess): number {
  const line = readDockerLine(args);
  if ('text' in line) {
    process.emit(line.text, line.exitCode === 0 ? 'out' : 'err');
    return line.exitCode;
  }
  try {
    return COMMANDS[line.command](line, process);
  } catch (error) {
    if (error instanceof Suspended) return 0;
    if (!(error instanceof CliError)) throw error;
    process.emit(`${error.message}\n`, 'err');
    return error.exitCode;
  }
}
