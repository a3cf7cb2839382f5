// The part of the history that may be shown: from the start of the action to the playhead, less what the story has not told yet.
import type { LaneActionKind, LaneMoment, LanesQuery } from '#protocol/lanes.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import { keyOf } from '#sim/api/meta.ts';
import type { Session } from '#sim/session.ts';
import type { KeyValue } from '#sim/wire/etcd.ts';
import { ClusterReader } from '../cluster-reader.ts';
import { currentAction } from './action.ts';
import { historyOf } from './history.ts';
import type { NodeLife } from './node-life.ts';
import type { PodLife } from './pod-life.ts';
import { type PodTest, type PodWrite, systemPods } from './records.ts';
import type { Subjects } from './subjects.ts';
import type { Span } from './timeline.ts';

/** The events that a story has yet to tell at the playhead. */
export interface Untold {
  /** The first hidden version of each object. */
  readonly hidden: readonly KeyValue[];
  /** The position at which a pod's containers are shown, by `namespace/name`. */
  readonly podPositions: ReadonlyMap<string, number>;
}

export interface ScopedPod {
  readonly uid: string;
  readonly life: PodLife;
  readonly span: Span;
  /** The pod's last write within the span, or before it. */
  readonly write: PodWrite;
  /** Its position is 0 if the trace has dropped it. */
  readonly created: LaneMoment;
}

export interface ScopedNode {
  readonly name: string;
  readonly life: NodeLife;
  readonly span: Span;
}

const justBefore = ({ position, atUs }: LaneMoment): LaneMoment => ({ position: position - 1, atUs });

export class Scope {
  readonly action: LaneActionKind;
  readonly span: Span;
  readonly subjects: Subjects;
  private readonly isSystemPod: PodTest;
  private readonly hiddenRevisions: ReadonlyMap<string, number>;
  private readonly podPositions: Untold['podPositions'] | undefined;

  private constructor(session: Session, subjects: Subjects, action: LaneActionKind, span: Span, untold: Untold | undefined) {
    this.action = action;
    this.span = span;
    this.subjects = subjects;
    this.isSystemPod = systemPods(new ClusterReader(session.kernel));
    this.hiddenRevisions = new Map(untold?.hidden.map(({ key, modRevision }) => [key, modRevision]));
    this.podPositions = untold?.podPositions;
  }

  /** Returns undefined before the first input. With an `until` after the playhead, everything up to there has been told. */
  static of(session: Session, untold?: Untold, { until, since }: Pick<LanesQuery, 'until' | 'since'> = {}): Scope | undefined {
    const history = historyOf(session);
    const action = currentAction(session, history, since);
    if (!action) return undefined;

    const playhead = { position: session.position, atUs: session.kernel.nowUs };
    const isExtended = until !== undefined && until.atUs > playhead.atUs && until.position <= session.endPosition;
    const extent = isExtended && action.next && action.next.position <= until.position ? action.next : until;
    const span = { from: action.from, to: isExtended && extent ? extent : playhead };
    return new Scope(session, history.subjects, action.kind, span, isExtended ? undefined : untold);
  }

  /** Returns the scope of any part of the trace, wherever the playhead is. */
  static over(session: Session, span: Span, untold?: Untold): Scope {
    return new Scope(session, historyOf(session).subjects, 'command', span, untold);
  }

  /** Lists the user's pods that exist at some time in the span, in the order of their creation. */
  pods(): readonly ScopedPod[] {
    const found: ScopedPod[] = [];
    for (const [uid, subject] of this.subjects.pods) {
      const last = subject.records.at(-1);
      const isLongGone = last?.type === 'pod' && !last.after && last.position <= this.span.from.position;
      if (isLongGone) continue;

      const { life } = subject;
      const [created] = life.versions.entries;
      if (!created || this.isSystemPod(created.value.object)) continue;

      const span = this.podSpan(life, created.value.object);
      const write = life.versions.at(span.to.position)?.value;
      if (write) found.push({ uid, life, span, write, created });
    }
    return found;
  }

  nodes(): readonly ScopedNode[] {
    return Array.from(this.subjects.nodes, ([name, { life, records }]) => {
      const revision = this.hiddenRevisions.get(`/registry/minions/${name}`);
      const hidden = revision === undefined ? undefined : records.find((each) => each.type === 'node' && each.revision >= revision);
      return { name, life, span: this.endingBefore(hidden && life.phases.after(hidden.position - 1)) };
    });
  }

  /** A pod's lanes end where its first untold change begins. */
  private podSpan({ versions, phases, marks }: PodLife, pod: Pod): Span {
    const key = keyOf(pod);
    const revision = this.hiddenRevisions.get(`/registry/pods/${key}`);
    const shownAt = this.podPositions?.get(key);
    if (revision === undefined && shownAt === undefined) return this.span;

    const hiddenWrite = revision === undefined ? undefined : versions.entries.find(({ value }) => value.revision >= revision);
    const hiddenChanges = shownAt === undefined ? [] : [phases.after(shownAt), marks.after(shownAt)];
    const untold = [hiddenWrite, ...hiddenChanges].filter((each) => each !== undefined);
    return this.endingBefore(untold.toSorted((a, b) => a.position - b.position)[0]);
  }

  private endingBefore(untold: LaneMoment | undefined): Span {
    return untold && untold.position <= this.span.to.position ? { ...this.span, to: justBefore(untold) } : this.span;
  }
}
