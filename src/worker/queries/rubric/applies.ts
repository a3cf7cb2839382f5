// Checks that the commands which deployed the application ended without an error.
import type { FieldProblem } from '#workstation/kubectl/errors.ts';
import { type CommandLine, KUBECTL, type RunOutput } from '#workstation/kubectl/messages.ts';
import type { Judgement, Reason } from '#protocol/review.ts';
import type { KubectlState } from '#workstation/actor.ts';
import { locateField, splitDocuments } from '#lib/yaml/locate-field.ts';
import type { Examination } from '../../diagnosis/examination.ts';
import { type OperatorOutput, operatorOutput } from './custom-kinds.ts';
import { met, missed, worstOf } from './judgements.ts';
import { DOES_NOT_SIMULATE, IS_NOT_SIMULATED } from '#lib/kubernetes/messages/phrases.ts';
import { PLACEHOLDER } from '#lib/kubernetes/placeholders.ts';
import { isAddonVersion } from '#lib/kubernetes/api-groups.ts';
import type { Finding } from '#protocol/diagnosis.ts';
import { missingObject } from '../../diagnosis/skipped-steps.ts';
import { clusterHasRule } from '../../reading/behavior-rules.ts';

interface Deployment {
  readonly command: CommandLine;
  readonly output: RunOutput;
}

const MESSAGE_MAX = 300;
const REFUSALS_MAX = 20;

const UNKNOWN_KIND = /no matches for kind "(\w+)" in version "([^"]+)"/;
/** A chart's dependencies are downloaded, and its required values given, by whoever installs it. */
const LEFT_TO_INSTALLER = /missing in charts\/ directory|execution error at/;
/** These errors name no field. */
const UNDECODED = /cannot be handled as|cannot unmarshal|illegal base64|quantities must/;
/** Such a file has passwords, and is left out of a repository on purpose. */
const PRIVATE_FILE = /([\w./-]*(?:\.env|secret)[\w.-]*)['"]?: no such file/i;

function deploys({ program, args, files }: CommandLine): boolean {
  if (args.some((word) => word.startsWith('--dry-run'))) return false;
  if (program === 'helm') return args.includes('install') || args.includes('upgrade');
  return program === undefined && files.length > 0 && (args.includes('apply') || (args[0] === 'create' && args[1] === '-f'));
}

/** Lists the commands that no later one has repeated. */
function latestDeployments({ cluster }: Examination): readonly Deployment[] {
  const runs = [...(cluster.kernel.stateOf(KUBECTL) as KubectlState).runs.values()].filter(({ command }) => deploys(command));
  return runs.filter(({ command, output }, index) => {
    const faulty = output.problems.map(({ file }) => file).filter((file) => command.files.some(({ name }) => name === file));
    const repeated = new Set(runs.slice(index + 1).flatMap((later) => later.command.files.map(({ name }) => name)));
    const names = faulty.length > 0 ? faulty : command.files.map(({ name }) => name);
    return names.length === 0 || !names.every((name) => repeated.has(name));
  });
}

/** Finds a placeholder in the line or the value that an error is about. */
function placeholderOf({ files }: CommandLine, { file, document, line, field, message }: FieldProblem): string | undefined {
  const text = files.find(({ name }) => name === file)?.text ?? '';
  const { start = 0, end = 0 } = splitDocuments(text)[document] ?? {};
  const isOfWholeObject = line === 0 && field === '' && UNDECODED.test(message);
  const number = line || (locateField(text, document, field)?.startLine ?? 0);
  const written = isOfWholeObject ? text.slice(start, end).replaceAll(/#.*/g, '') : (text.split('\n')[number - 1] ?? '');

  // A message has words of its own in brackets, such as `<document start>`.
  const quoted = PLACEHOLDER.exec(message)?.[0];
  return quoted !== undefined && files.some((each) => each.text.includes(quoted)) ? quoted : PLACEHOLDER.exec(written)?.[0];
}

/** Whether an error comes from a limit of the simulator. The API server can say so only in its message. */
function isSimulatorLimit({ cluster }: Examination, { command, output }: Deployment, message: string): boolean {
  if (message.includes(DOES_NOT_SIMULATE)) return true;
  if (message.includes(IS_NOT_SIMULATED) && clusterHasRule(cluster, 'projectChecks')) return true;
  return output.hasSimulatorLimit === true && (output.problems.length === 0 || command.program === 'helm');
}

function doubtOf(examination: Examination, deployment: Deployment, message: string, problem?: FieldProblem): Reason | undefined {
  const { command } = deployment;
  const [, kind, version = ''] = UNKNOWN_KIND.exec(message) ?? [];
  if (kind !== undefined && isAddonVersion(version)) return { code: 'unknownKind', params: { kind } };
  if (isSimulatorLimit(examination, deployment, message) || LEFT_TO_INSTALLER.test(message))
    return { code: 'notApplied', params: { message: message.slice(0, MESSAGE_MAX) } };

  // Other controllers, and earlier versions of this one, accept more paths and annotations.
  if (message.includes('validate.nginx.ingress'))
    return { code: 'otherController', params: { message: message.replace(/.*request: /, '').slice(0, MESSAGE_MAX) } };

  const file = PRIVATE_FILE.exec(message)?.[1]?.replace(/^\/[^/]+\//, '');
  if (file !== undefined) return { code: 'missingFile', params: { file } };

  const text = problem && command.program === undefined ? placeholderOf(command, problem) : undefined;
  return text === undefined ? undefined : { code: 'placeholder', params: { text } };
}

function judgeErrors(examination: Examination, deployment: Deployment): readonly Judgement[] {
  const { exitCode = 0, problems, stderr } = deployment.output;
  if (exitCode === 0) return [];

  const errors = problems.length > 0 ? problems : [undefined];
  return errors.map((problem): Judgement => {
    const said = problem
      ? [problem.object, problem.message.includes(problem.field) ? '' : problem.field, problem.message].filter(Boolean).join(': ')
      : stderr;
    const message = said.trim().replaceAll(/\s+/g, ' ');
    const doubt = doubtOf(examination, deployment, message, problem);
    const reason: Reason = doubt ?? { code: 'refused', params: { message: message.slice(0, MESSAGE_MAX) } };
    return { verdict: doubt ? 'undecided' : 'missed', reason, ...(problem && { problem }) };
  });
}

export function judgeCommands(examination: Examination): Judgement {
  const deployments = latestDeployments(examination);
  if (deployments.length === 0) return missed({ code: 'nothingApplied', params: {} });

  const errors = deployments.flatMap((deployment) => judgeErrors(examination, deployment));
  const worst = worstOf(errors) ?? met({ code: 'applied', params: {} });

  // The errors of one object follow each other.
  const otherRefusals = errors
    .filter(({ verdict }) => verdict === 'missed')
    .filter(({ problem }, index, all) => !problem?.object || problem.object !== all[index - 1]?.problem?.object)
    .slice(1, REFUSALS_MAX);
  return otherRefusals.length > 0 ? { ...worst, otherRefusals } : worst;
}

/** Objects of these kinds create nothing that an application needs. */
const BYSTANDER =
  /^(?:\w+Monitor|PrometheusRule|Certificate|\w*Issuer|Application|AppProject|VerticalPodAutoscaler|Middleware|ScaledObject|\w+Config)$/;

const isHarmless = (reason: Reason): boolean =>
  reason.code === 'otherController' || (reason.code === 'unknownKind' && BYSTANDER.test(reason.params.kind));

interface ExcusedRefusal {
  readonly judgement: Judgement;
  /** The manifests of an unknown kind. */
  readonly written: string;
  readonly output: OperatorOutput;
}

/** Lists the refusals that are no mistakes. */
function doubtsAboutAbsence(examination: Examination): readonly ExcusedRefusal[] {
  const first = examination.once(judgeCommands);
  if (first.verdict !== 'undecided') return [];
  const readsEachKind = clusterHasRule(examination.cluster, 'projectChecks');
  if (isHarmless(first.reason) && !readsEachKind) return [];

  return latestDeployments(examination).flatMap((deployment) =>
    judgeErrors(examination, deployment).flatMap((judgement) => {
      const { reason } = judgement;
      const kind = reason.code === 'unknownKind' ? reason.params.kind : '';
      if (isHarmless(reason)) return [];

      const documents = deployment.command.files.flatMap(({ text }) => text.split(/^---/m));
      const written = kind && documents.filter((text) => new RegExp(`^kind: *${kind}\\b`, 'm').test(text)).join('\n');
      const [, , version = ''] = UNKNOWN_KIND.exec(judgement.problem?.message ?? deployment.output.stderr) ?? [];
      return { judgement, written, output: readsEachKind ? operatorOutput(kind, version) : 'anything' };
    }),
  );
}

/** Whether an operator may make an object from this manifest: a Cluster `db` may make `Service db-rw`, but no `ConfigMap settings`. */
function mayMake(written: string, finding: Finding): boolean {
  if (written === '' || written.includes('{{')) return true;

  const name = missingObject({ ...finding, fix: undefined })?.replace(/^.*[ =]/, '');
  if (name === undefined) return finding.fix === undefined;

  const owners = [...written.matchAll(/\bname: *["']?([\w.-]+)/g)].map(([, owner]) => owner);
  const isDerived = finding.fix === undefined && owners.some((owner) => name.startsWith(`${owner}-`) || name.startsWith(`${owner}.`));
  return isDerived || written.split(/[^\w.-]+/).includes(name);
}

function mayExplain({ output, written }: ExcusedRefusal, finding: Finding): boolean {
  const missing = missingObject({ ...finding, fix: undefined });
  const isRelated: Readonly<Record<OperatorOutput, boolean>> = {
    nothing: false,
    secrets: missing?.startsWith('Secret ') === true,
    // A policy may admit the pods of a gateway, and Istio's ServiceEntry adds a host name.
    routes: missing === undefined || written.includes('ServiceEntry'),
    anything: true,
  };
  return isRelated[output] && mayMake(written, finding);
}

/** Returns the undecided judgement of a command that might have created the object which a finding misses. */
export function doubtAboutAbsence(examination: Examination, finding: Finding): Judgement | undefined {
  return examination.once(doubtsAboutAbsence).find((refusal) => mayExplain(refusal, finding))?.judgement;
}

/** Returns the undecided judgement of a command that might have created a part which the whole application lacks. */
export function doubtAboutMissingPart(examination: Examination, { code }: Reason): Judgement | undefined {
  const refusals = examination.once(doubtsAboutAbsence);
  return refusals.find(({ output }) => output === 'anything' || (output === 'routes' && code === 'noEntrance'))?.judgement;
}
