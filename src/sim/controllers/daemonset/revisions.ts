// A DaemonSet's ControllerRevisions. Each invariant lists the repairs that would make it true, and one loop carries them out.
//
// Example: revisions 1 and 2 exist, and the template is rolled back to that of 1. No revision is created, and 1 is renumbered to 3.
import type { ControllerRevision, DaemonSet, Pod } from '../../api/generated/types.ts';
import { CONTROLLER_REVISIONS, PODS } from '../../api/resources.ts';
import { patchRequest, updateRequest } from '../../client/requests.ts';
import { claim } from '../adoption.ts';
import { deleteRevision, holds, renumberRevision, revisionData } from '../revision-data.ts';
import { write } from '../writes.ts';
import { createRevision } from './create-revision.ts';
import { HASH_LABEL, targetNode } from './daemon.ts';
import { readOwnedPods, adoptionRules } from './context.ts';
import type { SyncContext } from './context.ts';

/** A revision as the latest answer showed it. A `duplicate` has the template of the current one, but not a higher number. */
interface Entry {
  readonly role: 'current' | 'duplicate' | 'old';
  revision: ControllerRevision;
}

export interface History {
  readonly entries: readonly Entry[];
  /** If the template has no revision yet, this is the one to create. */
  readonly current: Entry;
  readonly isRecorded: boolean;
  /** One more than any old revision's number. */
  readonly nextNumber: number;
}

type Repair =
  | { readonly type: 'label' | 'create' | 'renumber' | 'delete'; readonly entry: Entry }
  | { readonly type: 'labelPod'; readonly pod: Pod };

/** Returns the repairs that the invariant needs. Calling `pods` may adopt or release pods, so it is called only when a repair is due. */
type Invariant = (history: History, set: DaemonSet, pods: () => readonly Pod[]) => readonly Repair[];

const hashOf = ({ metadata }: ControllerRevision | Pod): string | undefined => metadata.labels?.[HASH_LABEL];
const byNumber = (a: Entry, b: Entry): number => a.revision.revision - b.revision.revision;
const withRole = ({ entries }: History, role: Entry['role']): readonly Entry[] => entries.filter((entry) => entry.role === role);

const allAreLabelled: Invariant = ({ entries }) =>
  entries.filter(({ revision }) => hashOf(revision) === undefined).map((entry) => ({ type: 'label', entry }));

const templateIsRecorded: Invariant = ({ current, isRecorded }) => (isRecorded ? [] : [{ type: 'create', entry: current }]);

const noDuplicates: Invariant = (history, _, pods) => {
  const duplicates = withRole(history, 'duplicate');
  const toRelabel = duplicates.length === 0 ? [] : pods().filter((pod) => hashOf(pod) !== (hashOf(history.current.revision) ?? ''));
  return [
    ...toRelabel.map((pod) => ({ type: 'labelPod', pod }) as const),
    ...duplicates.map((entry) => ({ type: 'delete', entry }) as const),
  ];
};

const currentIsNewest: Invariant = ({ current, nextNumber }) =>
  current.revision.revision < nextNumber ? [{ type: 'renumber', entry: current }] : [];

const withinLimit: Invariant = (history, { spec }, pods) => {
  const old = withRole(history, 'old');
  const excess = old.length - (spec?.revisionHistoryLimit ?? 10);
  if (excess <= 0) return [];
  const inUse = new Set(pods().flatMap((pod) => (targetNode(pod) === undefined ? [] : [hashOf(pod)])));
  const unused = old.filter(({ revision }) => !inUse.has(hashOf(revision))).sort(byNumber);
  return unused.slice(0, excess).map((entry) => ({ type: 'delete', entry }));
};

function historyOf(set: DaemonSet, revisions: readonly ControllerRevision[]): History {
  const template = set.spec?.template ?? {};
  const draft: ControllerRevision = {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    revision: 0,
    data: revisionData(template),
    metadata: {},
  };
  const matches = revisions.filter((revision) => holds(revision, draft.data));
  const newest = matches.toSorted((a, b) => a.revision - b.revision).at(-1);
  const entries = revisions.map((revision): Entry => ({
    revision,
    role: revision === newest ? 'current' : matches.includes(revision) ? 'duplicate' : 'old',
  }));
  const nextNumber = 1 + Math.max(0, ...entries.map(({ role, revision }) => (role === 'old' ? revision.revision : 0)));
  const current = entries.find(({ role }) => role === 'current') ?? { role: 'current', revision: { ...draft, revision: nextNumber } };
  return { entries, current, isRecorded: newest !== undefined, nextNumber };
}

function carryOut(context: SyncContext, { current, nextNumber }: History, repair: Repair): void {
  const { steps } = context;
  if (repair.type === 'labelPod') {
    const { namespace = '', name = '' } = repair.pod.metadata;
    const patch = { metadata: { labels: { [HASH_LABEL]: hashOf(current.revision) ?? '' } } };
    steps.write(write('labelPod', patchRequest(PODS, namespace, name, 'merge', patch)));
    return;
  }
  const { type, entry } = repair;
  const { revision } = entry;
  const { labels, name = '' } = revision.metadata;
  switch (type) {
    case 'label': {
      const labelled = { ...revision, metadata: { ...revision.metadata, labels: { ...labels, [HASH_LABEL]: name } } };
      entry.revision = steps.write(write('labelRevision', updateRequest(CONTROLLER_REVISIONS, labelled))).body as ControllerRevision;
      break;
    }
    case 'create':
      entry.revision = createRevision(context, revision);
      break;
    case 'renumber':
      entry.revision = renumberRevision(steps, revision, nextNumber);
      break;
    case 'delete':
      deleteRevision(steps, revision);
  }
}

function enforce(context: SyncContext, history: History, invariants: readonly Invariant[]): void {
  for (const invariant of invariants)
    for (const repair of invariant(history, context.set, () => readOwnedPods(context))) carryOut(context, history, repair);
}

/** Ensures that the current template has exactly one revision, with the highest number. Returns the hash that labels its pods. */
export function recordTemplate(context: SyncContext): { readonly hash: string; readonly history: History } {
  const history = historyOf(
    context.set,
    claim(context.steps, context.revisions, { ...adoptionRules(context), resource: CONTROLLER_REVISIONS }),
  );
  enforce(context, history, [allAreLabelled, templateIsRecorded, noDuplicates, currentIsNewest]);
  return { hash: hashOf(history.current.revision) ?? '', history };
}

export function trimHistory(context: SyncContext, history: History): void {
  enforce(context, history, [withinLimit]);
}
