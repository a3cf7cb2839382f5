// The revisions of a release, with what each has changed.
import { useLayoutEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { ReleaseSummary, RevisionChange, RevisionSummary } from '#protocol/releases.ts';
import { quote } from '#lib/shell/quote.ts';
import { runCommandLine } from '#app/ui/actions/objects.ts';
import { Zone } from '#app/ui/diagram/Card.tsx';
import { Button } from '#app/ui/kit/Button.tsx';
import { useSize } from '#app/ui/kit/useSize.ts';
import styles from './Release.module.css';

function Change({ change }: { readonly change: RevisionChange }): React.ReactNode {
  const { t } = useTranslation('helm');
  if (change.type === 'chart') return t('history.chart', { from: change.from, to: change.to });
  if (change.type !== 'value') return t(`history.${change.type}`, { object: change.object });

  const { path, from, to = t('history.unset') } = change;
  return <code>{from === undefined ? `${path}: ${to}` : `${path}: ${from} → ${to}`}</code>;
}

interface RevisionProps {
  readonly revision: RevisionSummary;
  readonly isShown: boolean;
  /** Undefined for the newest revision. */
  readonly rollback: string | undefined;
  readonly onShow: () => void;
}

function Revision({ revision, isShown, rollback, onShow }: RevisionProps): React.JSX.Element {
  const { t } = useTranslation('helm');
  const { number, action, restored, status, changes } = revision;
  const did = restored === undefined ? action : t('history.restored', { restored });
  // The list scrolls, and may show only its first line.
  const count = changes.length > 1 ? [t('history.count', { total: changes.length })] : [];
  return (
    <li className={styles['revision']} data-shown={isShown || undefined} data-status={status} data-testid={`revision-${number}`}>
      <button type="button" aria-pressed={isShown} onClick={onShow}>
        <b>{t('history.revision', { number })}</b> <span>{[did, status, ...count].join(' · ')}</span>
      </button>
      <div role="region" tabIndex={0} aria-label={t('history.changes', { number })}>
        <ul>
          {changes.map((change, index) => (
            <li key={index}>
              <Change change={change} />
            </li>
          ))}
          {changes.length === 0 && <li>{t(action === 'install' ? 'history.defaults' : 'history.same')}</li>}
        </ul>
      </div>
      {rollback !== undefined && (
        <Button
          small
          look="outlined"
          hint={rollback}
          data-testid={`rollback-${number}`}
          data-no-export
          onClick={() => runCommandLine(rollback)}
        >
          {t('history.rollBack')}
        </Button>
      )}
    </li>
  );
}

interface HistoryProps {
  readonly release: ReleaseSummary;
  readonly shown: number;
  readonly onShow: (number: number) => void;
}

export function History({ release: { namespace, name, revisions }, shown, onShow }: HistoryProps): React.JSX.Element {
  const { t } = useTranslation('helm');
  const list = useRef<HTMLOListElement>(null);
  const { width, height } = useSize(list);
  const newest = revisions.at(-1)?.number;
  useLayoutEffect(() => {
    if (list.current) list.current.scrollLeft = list.current.scrollWidth;
  }, [newest, width, height]);

  const rollbackTo = (number: number): string =>
    ['helm', 'rollback', name, String(number), ...(namespace === 'default' ? [] : ['-n', namespace])].map(quote).join(' ');
  return (
    <Zone className={styles['history']} label={t('history.title')}>
      <ol ref={list} data-testid="release-history">
        {revisions.map((revision) => (
          <Revision
            key={revision.number}
            revision={revision}
            isShown={revision.number === shown}
            rollback={revision.number === newest ? undefined : rollbackTo(revision.number)}
            onShow={() => onShow(revision.number)}
          />
        ))}
      </ol>
    </Zone>
  );
}
