// Runs the command of a probe or a hook. It passes if it fails only because of a program that is not simulated.
import { pulledImage } from '#lib/catalog/images/registry.ts';
import { NOT_EXECUTABLE, NOT_FOUND } from '#lib/shell/program.ts';
import type { Context } from '../../kernel/actor.ts';
import { attemptWithAssumedFiles } from '../../linux/assumed-files.ts';
import type { ShellHost, ShellRun } from '../../linux/host.ts';
import { isLoopbackAddress } from '../../linux/listeners.ts';
import { execIn, standsIn, unknownProgramOf } from '../process/process.ts';
import type { ContainerRecord, ExecCall, RuntimeState } from './state.ts';
import { storeAssumedFiles } from './volumes.ts';

/** The stand-in's process has neither the name nor the children of the real program. */
const PROCESS_TOOL = /\b(?:ps|pgrep|pidof|pkill|kill|killall)\b/;
const SERVER_ERROR = /^HTTP\/[\d.]+ 5/;

/** Whether a container is still starting, or its behaviour annotation makes it fail. */
function isMeantToFail({ plan }: ContainerRecord, sinceUs: number): boolean {
  const isStarting = sinceUs < plan.listensFromUs && plan.listensFromUs < Infinity;
  return isStarting || plan.neverReady || sinceUs >= plan.unhealthyFromUs;
}

function hasCalledOtherHost(state: RuntimeState, { container, config }: ContainerRecord, { past }: ExecCall): boolean {
  const ownAddress = state.sandboxes.get(container.sandboxId)?.ip;
  const isLocal = (host: string): boolean => isLoopbackAddress(host) || host === ownAddress || host === config.hostname;
  return [...past.heard.values()].some(({ name, addresses }) => ![name, ...addresses].some(isLocal));
}

/** Whether the real program may have answered otherwise. A stand-in answers 500 only if a server that it needs has failed. */
function isGuessedAnswer({ plan }: ContainerRecord, answer: string | undefined): boolean {
  return answer === undefined ? plan.bound === undefined : !SERVER_ERROR.test(answer);
}

/** Returns the program on which a failed command depends, or undefined if it would fail whatever that program does. */
function programBehind(
  record: ContainerRecord,
  { command }: ExecCall,
  run: ShellRun,
  answers: readonly (string | undefined)[],
): string | undefined {
  const { config, plan } = record;
  const mainProgram = unknownProgramOf(config, plan);
  if (run.guesses.input !== undefined) return run.guesses.program ?? mainProgram ?? run.guesses.input;

  const hasGuessedServer = standsIn(pulledImage(config.image), plan);
  const asksServer = hasGuessedServer && answers.length > 0 && answers.every((answer) => isGuessedAnswer(record, answer));
  return asksServer || run.readsAssumedFile || PROCESS_TOOL.test(command.join(' ')) ? mainProgram : undefined;
}

/** Makes a host add the answers that a command gets from its own pod to a list, with undefined for a refusal. */
function recordingAnswers({ ask }: Partial<ShellHost>, answers: (string | undefined)[]): Partial<ShellHost> {
  if (!ask) return {};
  return {
    ask: (atUs) => (port, request) => {
      const answer = ask(atUs)(port, request);
      answers.push(answer);
      return answer;
    },
  };
}

export function runAssumingSoundness(
  state: RuntimeState,
  record: ContainerRecord,
  call: ExecCall,
  ctx: Context,
  host: Partial<ShellHost>,
): ShellRun {
  const { config, plan, container } = record;
  const { command, sinceUs, limitUs } = call;
  const isProbe = limitUs < Infinity;
  const runWith = (more: Partial<ShellHost>): ShellRun => execIn(plan, sinceUs, command, isProbe, { ...host, ...more });
  if (config.expectation === undefined || (isProbe && isMeantToFail(record, sinceUs))) return runWith({ volumes: state.volumes });

  const asked: (string | undefined)[] = [];
  const assuming = { assumesSoundness: true, unknownProgram: unknownProgramOf(config, plan), ...recordingAnswers(host, asked) };
  const { result: run, assumedFiles } = attemptWithAssumedFiles(state.volumes, (volumes) => {
    const result = runWith({ ...assuming, volumes });
    const { end, guesses, missing } = result;
    return { result, failsAtUs: end?.exitCode ? end.atUs : undefined, isUncertain: guesses.input !== undefined, missing };
  });
  storeAssumedFiles(state, record, assumedFiles, ctx);

  const { end } = run;
  const isGuessedPass = isProbe && end?.exitCode === 0 && run.guesses.program !== undefined;
  if (isGuessedPass && record.probeAssumedFor === undefined)
    state.containers.set(container.id, { ...(state.containers.get(container.id) ?? record), probeAssumedFor: run.guesses.program });
  if (!end || [0, NOT_EXECUTABLE, NOT_FOUND].includes(end.exitCode)) return run;
  if (hasCalledOtherHost(state, record, call) && run.guesses.program === undefined) return run;

  const dialled = [...call.past.heard.values()].map(({ outcome, text }) => (outcome === 'answered' ? text : undefined));
  const program = programBehind(record, call, run, [...asked, ...dialled]);
  if (program === undefined) return run;

  state.containers.set(container.id, { ...record, probeAssumedFor: program });
  return { ...run, end: { ...end, exitCode: 0 } };
}
