// One rule: a failure that follows from a step which Wheelhouse refused or replaced is not simulated, and never a problem.
import {
  ASSUMES_SUCCESS,
  DOES_NOT_SIMULATE,
  HELM_DOES_NOT_SIMULATE,
  NO_STAND_IN_CHART,
  SMALLER_CHART,
  WEB_SERVER_CHART,
} from '#lib/kubernetes/messages/phrases.ts';
import { type CommandLine, KUBECTL } from '#workstation/kubectl/messages.ts';
import { OPERATOR_STEP, type StepEffect, nameOfUnknownSecret, shortStep } from '#lib/kubernetes/skipped-step.ts';
import { skippedStepOf } from '#lib/kubernetes/step-effects.ts';
import { type Finding, lacksIngressController } from '#protocol/diagnosis.ts';
import type { RuleCause } from '#protocol/root-causes.ts';
import type { KubectlState } from '#workstation/actor.ts';
import type { ClusterReader } from '../reading/cluster-reader.ts';
import { isRealCluster } from './examination.ts';

/** The failures that a step's missing effect causes. Each part gives the name of what is missing. */
interface Consequences {
  inFinding?(finding: Finding, step: string): string | undefined;
  /** Matches the error of any later command. */
  readonly inError?: RegExp;
  /** Matches an error that is also a common mistake. It counts only soon after the step, or if the step names what is missing. */
  readonly inNextError?: RegExp;
}

function missingImage({ symptom, cause }: Finding): string | undefined {
  const isLocal = symptom?.code === 'imageNeverPull' || symptom?.code === 'imageOfficial' || symptom?.code === 'imageNotPushed';
  return isLocal && cause?.code !== 'imageIgnored' ? symptom.params.image : undefined;
}

/** A finding that knows the name or the namespace that was meant is the user's own slip. */
export const isSlip = ({ fix, cause }: Finding): boolean => fix !== undefined || cause?.code === 'otherNamespace';

/** Whether a finding comes from a Secret that is missing, or whose values a stand-in has invented. */
function isFromSecret({ symptom, fields }: Finding, secret: string): boolean {
  const isIt = ({ kind, name }: { readonly kind: string; readonly name: string }): boolean => kind === 'Secret' && name === secret;
  if (symptom?.code === 'missingObject') return isIt(symptom.params);
  return symptom?.code !== 'missingKey' && fields.some(isIt);
}

function missingSecret(finding: Finding, step: string): string | undefined {
  const only = nameOfUnknownSecret(step);
  if (only !== undefined) return isFromSecret(finding, only) ? `Secret ${only}` : undefined;

  const { symptom, cause } = finding;
  if (isSlip(finding)) return undefined;
  if (cause?.code === 'processVariable') return cause.params.variable;
  const isReference = symptom?.code === 'missingObject' || symptom?.code === 'missingKey';
  return isReference && symptom.params.kind === 'Secret' ? `Secret ${symptom.params.name}` : undefined;
}

export function missingObject(finding: Finding): string | undefined {
  const { symptom, cause } = finding;
  if (isSlip(finding)) return undefined;
  if (cause?.code === 'noClaim') return `PersistentVolumeClaim ${cause.params.claim}`;
  if (cause?.code === 'noAccount') return `ServiceAccount ${cause.params.account}`;
  if (cause?.code === 'callUnknown' || cause?.code === 'processUpstream') return cause.params.host;

  switch (symptom?.code) {
    case 'missingObject':
    case 'missingKey':
      return `${symptom.params.kind} ${symptom.params.name}`;
    case 'missingService':
      return `Service ${symptom.params.name}`;
    case 'selectsNothing':
      return `Pod ${symptom.params.selector}`;
    case 'noScaleTarget':
      return symptom.params.target;
    // A placeholder that the step would have filled in.
    case 'imageFormat':
      return /[$<{]/.test(symptom.params.image) ? symptom.params.image : undefined;
    default:
      return undefined;
  }
}

/** Whether a step has the first part of a name: `helm install shop ./chart` for `Secret shop-mysql`. */
function isNamedAfter(step: string, missing: string): boolean {
  const [start = ''] = missing.replace(/^.*[ =]/, '').split(/[-.]/);
  return step.split(/[\s/-]/).includes(start);
}

/** The web server that replaces an unknown chart lacks the real application's ports. */
function missingPort({ cause, fields }: Finding): string | undefined {
  const service = fields.find(({ kind, path }) => kind === 'Service' && path.startsWith('spec.ports'));
  const isCall = (cause?.code === 'callPort' && cause.params.ports === '80') || cause?.code === 'callSecretAddress';
  return isCall && service ? `Service ${service.name}` : undefined;
}

/** The labels that the tools and clouds give to their nodes. */
const TOOL_LABEL = /^(?:kubernetes\.io\/hostname|ingress-ready|minikube\.k8s\.io|eks\.amazonaws\.com|cloud\.google\.com|agentpool)/;
const OUTPUT_FILE = /[\w./-]*(?:\.jar\b|\b(?:dist|build|target)\/[\w./-]+)/;

const CONSEQUENCES: Readonly<Record<StepEffect, Consequences>> = {
  buildOutput: {
    inFinding({ symptom }) {
      const lines = [symptom?.message ?? '', ...(symptom?.logLines ?? [])];
      return OUTPUT_FILE.exec(lines.find((line) => /no such file|unable to access|cannot find|not found/i.test(line)) ?? '')?.[0];
    },
  },
  images: {
    inFinding: missingImage,
    inNextError: /(?:No such image:|does not exist locally with the tag:|pull access denied for) ([^\s,]+)/,
  },
  files: { inNextError: /the path "([^"]+)" does not exist|([^\s"]+): no such file/i },
  secrets: { inFinding: missingSecret },
  objects: { inFinding: missingObject, inNextError: /\(NotFound\).* "([^"]+)" not found|no (object)s passed to/ },
  release: {
    inFinding(finding, step) {
      const missing = missingObject(finding) ?? missingPort(finding);
      return missing !== undefined && isNamedAfter(step, missing) ? missing : undefined;
    },
    inNextError: /\(NotFound\).* "([^"]+)" not found/,
  },
  // The groups of built-in kinds have no dot, or end in k8s.io.
  customResources: {
    inError:
      /no matches for kind "(\w+)" in version "(?:gateway\.|snapshot\.|autoscaling\.k8s|\w+operator\.|(?![\w.]+\.k8s\.io\/)[\w-]+\.)/,
  },
  ingress: {
    inFinding: ({ cause }) =>
      cause?.code === 'ingressClass' || cause?.code === 'ingressOtherController'
        ? `IngressClass ${cause.params.class}`
        : cause?.code === 'ingressNoController'
          ? 'IngressClass'
          : undefined,
  },
  defaultClass: {
    inFinding: ({ cause }) =>
      cause?.code === 'noVolume' && cause.params.class === '""'
        ? 'StorageClass'
        : cause?.code === 'noClass' && cause.params.class === 'standard'
          ? 'StorageClass standard'
          : undefined,
  },
  storage: {
    inFinding: ({ cause }) =>
      cause?.code === 'noClass'
        ? `StorageClass ${cause.params.class}`
        : cause?.code === 'nfsNoProvisioner'
          ? cause.params.provisioner
          : undefined,
  },
  nodes: {
    inFinding({ cause, symptom }) {
      if (cause?.code === 'unknownNode' && symptom?.code !== 'nodeGone') return `kubernetes.io/hostname=${cause.params.node}`;
      return cause?.code === 'nodeLabel' && TOOL_LABEL.test(cause.params.label) ? cause.params.label : undefined;
    },
    inError: /nodes "(minikube[^"]*|[^"]*-(?:control-plane|worker\d*))" not found/,
  },
  nodeFiles: { inFinding: ({ cause }) => (cause?.code === 'mountHostPath' ? cause.params.path : undefined) },
  localPorts: { inError: /Failed to connect to (localhost|127\.0\.0\.1) port (\d+)/ },
};

/** A step explains a common error for this many commands. */
const NEXT_COMMANDS = 5;

/** The words with which docker, helm and the image loaders refuse a command. A program that a build assumes to succeed is no refusal. */
const REFUSAL = new RegExp(`${DOES_NOT_SIMULATE}(?! ${ASSUMES_SUCCESS})|${HELM_DOES_NOT_SIMULATE}|${NO_STAND_IN_CHART}`);
const TOOLS: ReadonlySet<CommandLine['program']> = new Set(['docker', 'helm', 'kind', 'minikube'] as const);

/** Lists the steps that the terminal has reported, and those that the workstation's own programs have refused or replaced, newest first. */
function skippedStepsIn({ skippedSteps = [], runs }: KubectlState): NonNullable<KubectlState['skippedSteps']> {
  const ofPrograms = [...runs.values()].flatMap(({ command: { program, args }, output: { stderr, exitCode } }, index) => {
    if (program === undefined || !TOOLS.has(program)) return [];
    const isRefused = (exitCode !== 0 && REFUSAL.test(stderr)) || stderr.includes(WEB_SERVER_CHART);
    if (!isRefused && !stderr.includes(SMALLER_CHART)) return [];

    const { step, effects } = skippedStepOf([program, ...args]);
    return { step, effects: isRefused ? effects : effects.filter((effect) => effect === 'release'), runsBefore: index + 1 };
  });
  return [...skippedSteps, ...ofPrograms].sort((a, b) => a.runsBefore - b.runsBefore).reverse();
}

type MissingStep = Extract<RuleCause, { readonly code: 'skippedStep' }>['params'];
type FindMissing = (consequences: Consequences, step: string, isRecent: boolean) => string | undefined;

/** Finds the newest skipped step that would have made what is missing. */
function findStep(cluster: ClusterReader, findMissing: FindMissing): MissingStep | undefined {
  const workstation = isRealCluster(cluster) ? undefined : (cluster.kernel.stateOf(KUBECTL) as KubectlState | undefined);
  if (!workstation) return undefined;

  for (const { step, effects, runsBefore } of skippedStepsIn(workstation)) {
    const isRecent = workstation.runs.size - runsBefore <= NEXT_COMMANDS;
    // A later release may have saved other effects.
    for (const effect of effects.filter((each) => Object.hasOwn(CONSEQUENCES, each))) {
      const missing = findMissing(CONSEQUENCES[effect], step, isRecent);
      if (missing !== undefined) return { step: shortStep(step), effect, missing };
    }
  }
  return undefined;
}

/** Takes the blame from the user if a problem follows from a skipped step. */
export function withSkippedStep(cluster: ClusterReader, finding: Finding): Finding {
  if (finding.verdict !== 'problem' && !lacksIngressController(finding)) return finding;
  const params = findStep(cluster, (consequences, step) => consequences.inFinding?.(finding, step));
  const { kind, name } = finding.subject;
  return params
    ? { ...finding, verdict: 'notSimulated', cause: { code: 'skippedStep', params, kind, name }, fix: undefined, isUnexplained: false }
    : finding;
}

/** Returns the skipped step from which a command's error follows. */
export function skippedStepInError(cluster: ClusterReader, stderr: string): MissingStep | undefined {
  const captured = (pattern: RegExp | undefined): string | undefined => pattern?.exec(stderr)?.slice(1).filter(Boolean).join(':');

  return findStep(cluster, ({ inError, inNextError }, step, isRecent) => {
    // A plan has a step such as `cert-manager.io operator` for each API group, which explains only the kinds of that group.
    const group = new RegExp(String.raw`^(\S+\.\S+) ${OPERATOR_STEP}$`).exec(step)?.[1];
    if (group !== undefined) return inError?.exec(stderr.split('\n').find((line) => line.includes(`"${group}/`)) ?? '')?.[1];

    const common = captured(inNextError);
    const isLinked = common !== undefined && (isRecent || step.includes(common.split('/').at(-1) || common));
    return captured(inError) ?? (isLinked ? common : undefined);
  });
}
