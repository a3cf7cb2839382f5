import { useTranslation } from 'react-i18next';
import { useLesson } from '#app/lessons/state.ts';
import { usePorts } from '../actions/ports.ts';
import { constant, useLive } from '../kit/live.ts';
import { notify, reasonOf } from '../kit/notices.ts';

const NOTHING = constant(undefined);

interface Undo {
  /** Undefined while there is nothing to undo. */
  readonly undo: (() => void) | undefined;
  readonly hint: string;
}

export function useUndo(): Undo {
  const { t } = useTranslation('shell');
  const port = usePorts((ports) => ports.shell);
  const input = useLive(port?.undoable ?? NOTHING);
  if (!port || input === undefined) return { undo: undefined, hint: t('undo.nothing') };

  const undo = (): void => {
    const taskBefore = useLesson.getState().at;
    const report = (): void => {
      const { at } = useLesson.getState();
      notify(at < taskBefore ? t('undo.reopened', { task: at + 1 }) : t('undo.done'));
    };
    port.undo().then(report, (error: unknown) => notify(reasonOf(error), { kind: 'problem' }));
  };
  return { undo, hint: t(`undo.${input.what}`, { name: input.name }) };
}
