// The programs that read or change the Linux model in a login or exec session.
import { dmesg } from './dmesg.ts';
import { hostname, ip, lsns, nsenter, unshare } from './namespaces.ts';
import { ps, top, watch } from './procps.ts';
import { type LinuxShell, type LinuxTool, hasKernel } from './shell.ts';
import { jobs, kill, killByName } from './signals.ts';

const MIB = 2 ** 20;
const BUSYLOOP_MILLI = 2000;
const MALLOC_MIB_PER_SECOND = 5;
const MALLOC_SECONDS = 200;

/** Two threads that loop for ever. */
const busyloop: LinuxTool = (args, shell, name) =>
  shell.runTask([name, ...args], {}, () => {
    shell.load.add(shell.nowUs, Infinity, BUSYLOOP_MILLI);
    shell.runForever();
    return 0;
  });

/** Allocates memory steadily, then holds it. */
const malloc: LinuxTool = (args, shell, name) =>
  shell.runTask([name, ...args], {}, () => {
    const [fromUs, perSecond] = [shell.nowUs, MALLOC_MIB_PER_SECOND * MIB];
    shell.emit(`Allocating ${MALLOC_MIB_PER_SECOND} MiB a second, up to ${MALLOC_MIB_PER_SECOND * MALLOC_SECONDS} MiB\n`);
    shell.load.memory = [
      { fromUs, bytes: 0, perSecond },
      { fromUs: fromUs + MALLOC_SECONDS * 1_000_000, bytes: 0, perSecond: -perSecond },
    ];
    shell.runForever();
    return 0;
  });

const BY_NAME = {
  busyloop,
  dmesg,
  hostname,
  ip,
  jobs,
  kill,
  killall: killByName,
  lsns,
  malloc,
  nsenter,
  pkill: killByName,
  ps,
  top,
  unshare,
  watch,
};
export type LinuxToolName = keyof typeof BY_NAME;
const TOOLS: ReadonlyMap<string, LinuxTool> = new Map(Object.entries(BY_NAME));
/** The programs of the course's exercises, which are also in the login directory. */
export const LAB_PROGRAMS = ['busyloop', 'malloc'];

export const isLinuxTool = (name: string): boolean => TOOLS.has(name);

/** Returns the exit code, or undefined if the name is not one of these programs or it is not installed. */
export function runLinuxTool(name: string, args: readonly string[], shell: LinuxShell): number | undefined {
  const tool = shell.isSession || (name === 'ps' && shell.hasGnuTools) ? TOOLS.get(name) : undefined;
  if (!tool || (LAB_PROGRAMS.includes(name) ? !shell.isOnMachine : name !== 'jobs' && !shell.hasProgram(name))) return undefined;
  if (hasKernel(shell)) return tool(args, shell, name);
  return name === 'ps' && shell.hasGnuTools ? ps(args, shell, name) : undefined;
}
