import { useLesson } from '#app/lessons/state.ts';
import { useWorld } from '#app/state/store.ts';
import { type ButtonAction, useTaskBarSlots } from '#app/ui/actions/task-bar.ts';
import { InTaskBar } from '#app/ui/diagram/InTaskBar.tsx';
import { Button } from '#app/ui/kit/Button.tsx';
import styles from './MainButton.module.css';

interface MainButtonProps extends ButtonAction {
  /** The label is short, so a phone has the button in the lesson's header, beside the help. */
  readonly isShort?: boolean;
}

/** The one button that looks like the next step of a lesson. */
export function MainButton({ label, hint, testId, run, isShort = false }: MainButtonProps): React.ReactNode {
  // After a reload, the task is shown while the cluster is still being replayed.
  const isReady = useWorld(({ status }) => status === 'ready');
  const isBusy = useLesson((state) => state.isBusy);
  const hasBar = useTaskBarSlots(({ main }) => Boolean(main));
  if (!run && !hasBar) return null;

  const onClick = ({ detail: clickCount }: React.MouseEvent): void => {
    // The second click of a double click would take the following step too.
    if (clickCount <= 1) run?.();
  };

  return (
    <InTaskBar slot={isShort && !hasBar ? 'help' : 'main'}>
      <Button
        look="primary"
        className={styles['button']}
        hint={hint}
        unavailable={!run || !isReady || isBusy}
        data-main
        data-testid={testId}
        onClick={onClick}
      >
        <span>{label}</span>
      </Button>
    </InTaskBar>
  );
}
