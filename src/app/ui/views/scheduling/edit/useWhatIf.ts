// Asks the scheduler about the edits on the picture, and passes them through share links.
import { useEffect, useMemo, useRef, useState } from 'react';
import type { FoundAttempt } from '#protocol/index.ts';
import { type EditPlan, planEdits } from '#app/scenes/scheduling/plans.ts';
import { useScheduling } from '#app/state/scheduling.ts';
import { useWorld, world } from '#app/state/store.ts';
import { setLinkedWhatIf, useSharedWhatIf, useWhatIfs } from '#app/state/what-if.ts';
import { reasonOf } from '#app/ui/kit/notices.ts';
import { type Editable, changeEdits, useEditor } from './editor.ts';

export interface WhatIf {
  /** Undefined while the edits change nothing. */
  readonly plan: EditPlan | undefined;
  /** The result of the latest question that has been answered. */
  readonly result: FoundAttempt | undefined;
  readonly problem: string;
}

/** Puts the edits into new links, and takes those of a link that was opened. */
function useLinkedEdits({ attempt: { pod }, attempts: attempt, requests }: FoundAttempt, isOn: boolean): void {
  const edits = useEditor((state) => state.edits);
  const shared = useMemo(
    () => ({ kind: 'picture', pod, attempt, ...edits, requests: { ...requests, ...edits.requests }, toggles: [] }) as const,
    [pod, attempt, requests, edits],
  );
  useSharedWhatIf(isOn ? shared : undefined);

  const linked = useWhatIfs((state) => state.linked);
  useEffect(() => {
    if (linked?.kind !== 'picture' || linked.pod !== pod || linked.attempt !== attempt) return;

    const { rules = [], nodes = [], toggles, weights } = linked;
    const toggled = toggles.map((toggle) => ({ type: 'toggle', ...toggle }) as const);
    changeEdits(() => ({ requests: linked.requests, weights, rules, nodes: [...toggled, ...nodes] }));
    setLinkedWhatIf(undefined);
  }, [linked, pod, attempt]);
}

/** Returns undefined unless the what-if is on. */
export function useWhatIf({ actual, choices }: Editable, messageId: number): WhatIf | undefined {
  const isOn = useScheduling(({ mode }) => mode === 'whatIf');
  const edits = useEditor((state) => state.edits);
  const isPending = useWorld(({ model }) => model.pods.get(actual.attempt.pod)?.node === '');
  const plan = useMemo(() => choices && planEdits(actual, choices, edits, isPending), [actual, choices, edits, isPending]);
  useLinkedEdits(actual, isOn);

  const [result, setResult] = useState<FoundAttempt>();
  const [problem, setProblem] = useState('');
  if (!plan && result) setResult(undefined);

  const turn = useRef(Promise.resolve());
  useEffect(() => {
    if (!plan) return undefined;

    // One query runs at a time, and the values that a drag has passed meanwhile are skipped.
    let isCurrent = true;
    const ask = async (): Promise<void> => {
      if (!isCurrent) return;
      const { found, problems } = await world.query({ ...plan.question, messageId });
      setProblem(problems.map(({ field, message }) => `${field}: ${message}`).join(' '));
      if (found) setResult(found);
    };
    turn.current = turn.current.then(ask).catch((error: unknown) => setProblem(reasonOf(error)));
    return () => {
      isCurrent = false;
    };
  }, [plan, messageId]);

  return isOn ? { plan, result, problem: plan ? problem : '' } : undefined;
}
