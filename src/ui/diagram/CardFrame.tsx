import type { ReactNode } from 'react';
import type { AppObject } from '../../protocol/index.ts';
import { identityOf } from '../../state/identity.ts';
import { useWorld } from '../../state/store.ts';
import { Countdown } from './Countdown.tsx';
import { inspect } from '../actions/objects.ts';
import styles from './Cards.module.css';
import { ActionMenu } from './Controls.tsx';
import { useIsInFocus, useIsSelected } from './highlight.ts';
import { openInNodeView } from '../actions/open-node.ts';

export function identityAttribute(workload: string): number | undefined {
  return workload === '' ? undefined : identityOf(workload);
}

/** Shows the countdown of the current story step, if the step is waiting for one of these objects. */
export function WaitBadge({ keys }: { readonly keys: readonly string[] }): React.JSX.Element | undefined {
  const shown = useWorld(({ story }) => (story?.step.wait && keys.some((key) => story.step.focus.includes(key)) ? story : undefined));
  return (
    shown && (
      <span className={styles['wait']}>
        <Countdown shown={shown} />
      </span>
    )
  );
}

interface CardFrameProps {
  readonly object: AppObject;
  readonly shape: string;
  readonly workload: string;
  readonly phase?: string;
  readonly controls?: ReactNode;
  readonly children: ReactNode;
}

/** The frame of every object card: the outline, selection, the story's highlight and the menu. */
export function CardFrame({ object, shape, workload, phase, controls, children }: CardFrameProps): React.JSX.Element {
  const { key, kind, name, missing } = object;
  const isSelected = useIsSelected(key);
  const isInFocus = useIsInFocus(key);
  return (
    <div
      className={styles['card']}
      data-testid={missing ? `missing-${kind}${name && `-${name}`}` : `object-${kind}-${name}`}
      data-namespace={object.namespace}
      data-shape={shape}
      data-role={object.role}
      data-phase={phase}
      data-identity={identityAttribute(workload)}
      data-outdated={object.outdated}
      data-terminating={object.terminating}
      data-missing={missing}
      data-problem={object.problem?.code}
      data-selected={isSelected || undefined}
      data-now={isInFocus || undefined}
    >
      {missing ? (
        <div className={styles['body']}>{children}</div>
      ) : (
        <>
          <button
            type="button"
            className={styles['body']}
            title={`${kind} ${name}`}
            aria-pressed={isSelected}
            onClick={() => inspect(key)}
            onDoubleClick={() => openInNodeView(key)}
          >
            {children}
          </button>
          {controls}
          <ActionMenu object={object} />
          {isInFocus && <WaitBadge keys={[key]} />}
        </>
      )}
    </div>
  );
}
