// What a kubectl command of the session says, from when it was given until it has ended in virtual time.
import i18next from 'i18next';
import { useWorld } from '../../state/store.ts';
import type { CommandOutput, UserInput } from '../../protocol/index.ts';

/**
 * Waits for the end of the input at `index` and tells `hear` whenever it has said more. Rejects when undoing or another
 * branch takes the input away.
 */
export function ended(index: number, input: UserInput, hear?: (output: CommandOutput) => void): Promise<CommandOutput> {
  return new Promise((resolve, reject) => {
    let heard: CommandOutput | undefined;
    const look = (): boolean => {
      const { model, status } = useWorld.getState();
      if (status === 'dead' || (status === 'ready' && model.inputs[index]?.input.type !== input.type)) {
        reject(new Error(i18next.t('world.undone', { ns: 'errors' })));
        return true;
      }
      const output = model.outputs.find((candidate) => candidate.inputIndex === index);
      if (output !== undefined && output !== heard) hear?.(output);
      heard = output;
      if (output?.exitCode === undefined) return false;
      resolve(output);
      return true;
    };
    if (look()) return;
    const stop = useWorld.subscribe(() => {
      if (look()) stop();
    });
  });
}
