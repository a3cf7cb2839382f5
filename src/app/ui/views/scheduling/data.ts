import { useEffect, useState } from 'react';
import type { Model } from '#app/scenes/model.ts';
import { useWorld, world } from '#app/state/store.ts';
import type { AttemptsAnswer, FoundAttempt, NodeObjectAnswer } from '#protocol/index.ts';
import { useAnswer } from '../../actions/useAnswer.ts';

const ATTEMPTS_MAX = 200;

/** Returns the attempts of a pod, or of all pods if `pod` is empty, newest first. Undefined while loading. */
export function useAttempts(pod: string): AttemptsAnswer | undefined {
  return useAnswer({ type: 'attempts', pod, limit: pod === '' ? 1 : ATTEMPTS_MAX });
}

/** Returns the latest attempts of all pods, newest first. */
export function useAllAttempts(): AttemptsAnswer['attempts'] {
  return useAnswer({ type: 'attempts', pod: '', limit: ATTEMPTS_MAX })?.attempts ?? [];
}

interface Loaded {
  readonly messageId: number;
  readonly inputs: Model['inputs'];
  readonly found: FoundAttempt | undefined;
}

let preloaded: Loaded | undefined;

/** Loads an attempt ahead of its picture, which then has it from its first render. */
export async function preloadAttempt(messageId: number): Promise<void> {
  const { inputs } = useWorld.getState().model;
  const { found } = await world.query({ type: 'attempt', messageId }).catch(() => ({ found: undefined }));
  preloaded = found && { messageId, inputs, found };
}

/** The full results of an attempt: undefined while loading, `gone` if there is no such attempt. */
export function useAttempt(messageId: number): FoundAttempt | 'gone' | undefined {
  // A message id is valid for one list of inputs. Two tries with other values can have the same ids and positions.
  const inputs = useWorld((state) => state.model.inputs);
  const [loaded, setLoaded] = useState<Loaded>();
  const isLoaded = loaded?.messageId === messageId && loaded.inputs === inputs;
  if (!isLoaded && preloaded?.messageId === messageId && preloaded.inputs === inputs) setLoaded(preloaded);

  useEffect(() => {
    if (messageId === 0 || isLoaded) return undefined;
    let current = true;
    world.query({ type: 'attempt', messageId }).then(
      ({ found }) => {
        if (current) setLoaded({ messageId, inputs, found });
      },
      () => {
        if (current) setLoaded({ messageId, inputs, found: undefined });
      },
    );
    return () => {
      current = false;
    };
  }, [messageId, inputs, isLoaded]);
  if (loaded?.messageId !== messageId) return undefined;

  // The current attempt stays on screen while it reloads after an input.
  return loaded.inputs === inputs ? (loaded.found ?? 'gone') : loaded.found;
}

/** Returns a node as the scheduler saw it at that attempt, or as it sees it now. */
export function useNodeObject(messageId: number, node: string, isPresent = false): NodeObjectAnswer['object'] {
  const key = `${messageId} ${node} ${isPresent}`;
  const [loaded, setLoaded] = useState<{ readonly key: string; readonly object: NodeObjectAnswer['object'] }>();
  useEffect(() => {
    if (messageId === 0 || node === '') return undefined;
    let current = true;
    world.query({ type: 'nodeObject', messageId, node, isPresent }).then(
      ({ object }) => {
        if (current) setLoaded({ key, object });
      },
      () => undefined,
    );
    return () => {
      current = false;
    };
  }, [key, messageId, node, isPresent]);
  return loaded?.key === key ? loaded.object : undefined;
}
