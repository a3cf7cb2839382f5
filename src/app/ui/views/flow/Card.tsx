import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { instanceOf, kindOf } from '#lib/kubernetes/actor-id.ts';
import { useShown } from '#app/state/shown.ts';
import { ExplorerLink } from '../../diagram/ExplorerLink.tsx';
import { explorerOf } from '../../actions/open-explorer.ts';
import { ObjectCard } from '../../diagram/Card.tsx';
import { cx } from '../../kit/classNames.ts';
import styles from './Card.module.css';
import { ActorIcon } from '../../diagram/icons.tsx';
import { useHighlight } from './focus.ts';
import { inspectComponent } from '../../actions/inspect.ts';

interface CardProps {
  readonly actor: string;
  readonly title: string;
  readonly icon?: ReactNode;
  /** A longer explanation, shown on hover. */
  readonly hint: string;
  /** A one-line description of the component's purpose. */
  readonly purpose?: ReactNode;
  readonly aside?: ReactNode;
  /** Whether the card lists the members of etcd. */
  readonly hasMembers?: boolean;
  /** The heading stands beside the contents, because the card is too low for both. */
  readonly isSideways?: boolean;
  readonly children?: ReactNode;
}

/** The translation key that describes the effect of stopping each kind of component. */
const STOPPED = {
  'kube-apiserver': 'stopped.apiserver',
  'kube-controller-manager': 'stopped.controllers',
  'kube-scheduler': 'stopped.scheduler',
  etcd: 'stopped.etcd',
} as const;
const canStop = (kind: string): kind is keyof typeof STOPPED => kind in STOPPED;

/** A longer name, such as `Controller manager`, is set in smaller type. */
const SHORT_NAME_LETTERS = 12;

/** The frame of a component: its name, purpose and contents. A stopped component shows the consequence of stopping it. */
export function Card({ actor, title, icon, hint, purpose, aside, hasMembers, isSideways, children }: CardProps): React.JSX.Element {
  const { t } = useTranslation('stage');
  const stopped = useShown(({ model }) => model.facts.parts.some((part) => part.id === actor && part.stopped));
  const highlight = useHighlight(actor);
  const kind = kindOf(actor);
  const panel = explorerOf(actor);
  const name = `${title} ${instanceOf(actor)}`.trim();
  return (
    <ObjectCard
      size="line"
      icon={icon ?? <ActorIcon actor={actor} state={stopped ? 'stopped' : highlight === 'now' ? 'acting' : 'idle'} />}
      name={<span title={hint}>{name}</span>}
      className={cx(styles['card'], 'nopan')}
      highlight={highlight}
      isAbsent={stopped}
      aria-label={name}
      data-kind={kind}
      data-members={(hasMembers && !stopped) || undefined}
      data-sideways={(isSideways && !stopped) || undefined}
      data-long-name={name.length > SHORT_NAME_LETTERS || undefined}
      data-stopped={stopped || undefined}
      data-testid={`component-${actor}`}
      onSelect={() => inspectComponent(actor)}
      aside={
        <>
          {stopped ? t('node.stopped') : aside}
          {!stopped && panel && <ExplorerLink panel={panel} />}
        </>
      }
      controls={!stopped && purpose !== undefined && <span className={styles['purpose']}>{purpose}</span>}
    >
      {stopped && canStop(kind) ? <p className={styles['consequence']}>{t(STOPPED[kind])}</p> : children}
    </ObjectCard>
  );
}
