// Opens the session and connects the frame of the page and the editor to it.
import i18next from 'i18next';
import { configFromAddress, etcdMembersOf, withEtcdMembers } from '../../state/config.ts';
import type { EtcdMembers } from '../../state/config.ts';
import { askedLesson, useLesson } from '../../lessons/state.ts';
import { nodeToAdd } from '../../view/scheduling/node-to-add.ts';
import { useWorld, world, type WorldState } from '../../state/store.ts';
import type { SavedSession, UserInput } from '../../protocol/index.ts';
import { clearAnswer } from '../editor/answers.ts';
import { activateFile, addFile, useFiles } from '../editor/files.ts';
import { connectPorts } from '../ports.ts';
import { nameStep } from '../frame/useViewAddress.ts';
import type { Fault, ShellPort } from '../frame/contract.ts';
import { liveOf } from '../shared/live.ts';
import { notify } from '../shared/notices.ts';
import { editorPort } from './commands.ts';
import { clusterFacts, faultTargets, lastInput, statusOf } from './facts.ts';
import { failureText, takeFailure } from './failures.ts';
import { tellReplayProblems } from './replay-problems.ts';

const LINK_PREFIX = '#s=';
const SERVER = 'kube-apiserver';
const US_PER_MS = 1_000;

function inputOf(fault: Fault): UserInput {
  switch (fault.kind) {
    case 'stopNode':
      return { type: 'nodeStop', node: fault.name };
    case 'startNode':
      return { type: 'nodeStart', node: fault.name };
    case 'stopKubelet':
      return { type: 'kubeletStop', node: fault.name };
    case 'startKubelet':
      return { type: 'kubeletStart', node: fault.name };
    case 'stopComponent':
      return { type: 'componentStop', component: fault.name };
    case 'startComponent':
      return { type: 'componentStart', component: fault.name };
    case 'killContainer':
      return { type: 'containerKill', namespace: fault.namespace, pod: fault.pod, container: fault.container };
    case 'removeImage':
      return { type: 'imageRemove', image: fault.name };
    case 'restoreImage':
      return { type: 'imageRestore', image: fault.name };
    case 'cutLink':
      return { type: 'link', a: fault.from, b: fault.to, cut: true, factor: 1, extraUs: 0 };
    case 'mendLink':
      return { type: 'linkRestore', a: fault.from, b: fault.to };
    case 'addNode':
      return { type: 'nodeAdd', node: nodeToAdd(useWorld.getState().model, undefined) };
    case 'slowEtcd':
      return fault.delayMs === 0
        ? { type: 'linkRestore', a: SERVER, b: 'etcd' }
        : { type: 'link', a: SERVER, b: 'etcd', cut: false, factor: 1, extraUs: fault.delayMs * US_PER_MS };
  }
}

async function containersOf(namespace: string, pod: string): Promise<readonly string[]> {
  const answer = await world.query({ type: 'object', key: `pods/${namespace}/${pod}` });
  const spec =
    answer.object && (Reflect.get(answer.object, 'spec') as { readonly containers?: readonly { readonly name: string }[] } | undefined);
  return (spec?.containers ?? []).map((container) => container.name);
}

/** Links are rare, and packing one needs a library: it comes when it is needed. */
const links = () => import('../../state/share.ts');

async function linkTo(session: SavedSession): Promise<URL> {
  const { encodeSession } = await links();
  const address = new URL(globalThis.location.href);
  address.hash = `s=${encodeSession(session)}`;
  return address;
}

async function share(): Promise<string> {
  const address = await linkTo(await world.save());
  nameStep(address);
  return address.href;
}

const lessons = () => import('../lessons/start.ts');

/** The beginning of a lesson is more than an empty cluster. */
async function startOver(etcdMembers: EtcdMembers = etcdMembersOf(world.config)): Promise<void> {
  const { lesson } = useLesson.getState();
  await (lesson ? (await lessons()).startLesson(lesson) : world.reset(withEtcdMembers(world.config, etcdMembers)));
}

/** What the store could not do becomes an error with words. */
async function orFail(work: Promise<unknown>): Promise<void> {
  await work;
  if (useWorld.getState().failure !== undefined && useWorld.getState().status !== 'dead') throw new Error(takeFailure());
}

const shellPort: ShellPort = {
  status: liveOf(useWorld, (state) => statusOf(state.status, state.failure?.detail ?? '', state.restored)),
  facts: liveOf(useWorld, clusterFacts),
  // What a lesson presupposes is not the visitor's to undo.
  undoable: liveOf(useWorld, (state) => lastInput(state.model.inputs, useLesson.getState().lesson?.before.length ?? 0)),
  faults: liveOf(useWorld, faultTargets),
  containersOf,
  undo: () => orFail(world.undo()),
  inject: (fault) => orFail(world.input(inputOf(fault))),
  share,
  reset: (etcdMembers) => orFail(startOver(etcdMembers)),
  restore: () => orFail(world.restart()),
};

/** The session in the address, taken out of it once read; else what is wrong with it, which stays. */
async function sessionFromAddress(): Promise<SavedSession | 'broken' | 'version' | 'tooLarge' | undefined> {
  const { hash, href } = globalThis.location;
  if (!hash.startsWith(LINK_PREFIX)) return undefined;
  const { decodeSession } = await links();
  const session = decodeSession(hash.slice(LINK_PREFIX.length));
  globalThis.history.replaceState(globalThis.history.state, '', href.slice(0, href.indexOf('#')));
  return session;
}

/** Who follows a link finds in the editor what was sent last; files of their own stay. */
function showLastFile({ inputs }: SavedSession): void {
  const last = inputs.flatMap(({ input }) => (input.type === 'kubectl' ? input.files : [])).at(-1);
  if (!last) return;
  const same = useFiles.getState().files.find(({ text }) => text === last.text);
  if (same) activateFile(same.id);
  else addFile(last.name, last.text);
}

/** Failures that no caller waits for, such as those while playing, are told here. */
function tellFailure({ failure, status, busy }: WorldState): void {
  if (failure === undefined || status === 'dead' || busy) return;
  setTimeout(() => {
    if (useWorld.getState().failure !== failure) return;
    notify(failureText(failure), { kind: 'problem' });
    world.dismissFailure();
  });
}

function tellFailures(): void {
  tellFailure(useWorld.getState());
  useWorld.subscribe((state, before) => {
    if (state.failure !== before.failure) tellFailure(state);
  });
}

/** What was taken back, or belongs to another cluster, has no output any more. */
function forgetAnswers(): void {
  useWorld.subscribe(({ model }, before) => {
    if (model.inputs.length < before.model.inputs.length) clearAnswer();
  });
}

/**
 * Opens the session of the address, else the kept one, else a new one; then everything on the page works. The world comes
 * up while the page does; `shown` is when there is a page, in a language, to tell problems on.
 */
export async function connectSession(shown: Promise<void>): Promise<void> {
  const linked = await sessionFromAddress();
  const given = typeof linked === 'string' ? undefined : linked;
  const opened = world.open(given, configFromAddress());
  await shown;
  tellFailures();
  tellReplayProblems(linkTo);
  forgetAnswers();
  if (typeof linked === 'string') notify(i18next.t(`link.${linked}`, { ns: 'errors' }), { kind: 'problem' });
  await opened;
  connectPorts({ shell: shellPort, editor: editorPort });
  if (given !== undefined) {
    showLastFile(given);
    await world.keep();
  }
  if (askedLesson() !== undefined)
    await (await lessons()).openAskedLesson(given !== undefined && useWorld.getState().replayProblem?.kind !== 'failed');
  const hot = import.meta.hot;
  if (hot) void import('./bridge.ts').then(({ connectBridge }) => connectBridge(hot));
  globalThis.addEventListener('pagehide', () => world.leave());
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'hidden') void world.keep();
  });
}
