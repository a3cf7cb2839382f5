import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useWorld } from '../../../state/store.ts';
import { cx } from '../../shared/classNames.ts';
import { useInspected, useStanding } from './focus.ts';
import { inspectComponent } from './inspect.ts';
import styles from './Stage.module.css';

interface CardProps {
  readonly actor: string;
  readonly title: string;
  /** What it is, for someone who meets it for the first time. */
  readonly hint: string;
  readonly aside?: ReactNode;
  /** What the number at the right counts. */
  readonly asideHint?: string;
  readonly children?: ReactNode;
}

/** What follows when it is stopped. */
const STOPPED = {
  'kube-apiserver': 'stopped.apiserver',
  'kube-controller-manager': 'stopped.controllers',
  'kube-scheduler': 'stopped.scheduler',
  etcd: 'stopped.etcd',
} as const;
const isPart = (actor: string): actor is keyof typeof STOPPED => actor in STOPPED;

/** A component of the control plane: its name, one fact at the right, and what it is busy with, or what follows from its being stopped. */
export function Card({ actor, title, hint, aside, asideHint, children }: CardProps): React.JSX.Element {
  const { t } = useTranslation('stage');
  const stopped = useWorld(({ model }) => model.facts.parts.some((part) => part.id === actor && part.stopped));
  const standing = useStanding(actor);
  const inspected = useInspected() === actor;
  return (
    <section
      className={cx(styles['card'], 'nopan')}
      data-standing={standing}
      data-stopped={stopped || undefined}
      data-testid={`component-${actor}`}
      aria-label={title}
    >
      <button
        type="button"
        className={styles['cardHead']}
        aria-current={inspected || undefined}
        title={hint}
        onClick={() => inspectComponent(actor)}
      >
        <span className={styles['cardTitle']}>{title}</span>
        {stopped ? (
          <span className={styles['cardAside']}>{t('node.stopped')}</span>
        ) : (
          aside !== undefined && (
            <span className={styles['cardAside']} title={asideHint}>
              {aside}
            </span>
          )
        )}
      </button>
      {stopped && isPart(actor) ? (
        <div className={styles['cardBody']}>
          <p className={styles['quiet']}>{t(STOPPED[actor])}</p>
        </div>
      ) : (
        children !== undefined && <div className={styles['cardBody']}>{children}</div>
      )}
    </section>
  );
}
