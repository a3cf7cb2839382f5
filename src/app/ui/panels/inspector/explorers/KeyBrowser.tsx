import { useState } from 'react';
import type { CSSProperties } from 'react';
import { useTranslation } from 'react-i18next';
import type { EtcdKeysAnswer, KeyRow } from '#protocol/explorers.ts';
import { showEtcdPath, useExplorers } from '#app/state/explorers.ts';
import { Section } from '#app/ui/diagram/explanation/links.tsx';
import { useAnswer } from '#app/ui/actions/useAnswer.ts';
import { cx } from '#app/ui/kit/classNames.ts';
import { Icon } from '#app/ui/kit/Icon.tsx';
import { Note, ObjectCard } from '#app/ui/diagram/Card.tsx';
import { Edges } from '#app/ui/diagram/Edge.tsx';
import { ActorIcon, ComponentIcon } from '#app/ui/diagram/icons.tsx';
import styles from './Explorers.module.css';
import { MarkedJson } from './MarkedJson.tsx';

const PAGE = 50;
const RESOURCES_NAMED = 4;

/** etcd's keys as a tree, with the selected key's watchers, revisions and value. */
export function KeyBrowser(): React.JSX.Element {
  const { t } = useTranslation('explorers');
  const selected = useExplorers((state) => state.etcdPath);
  const [filter, setFilter] = useState('');
  const [showAll, setShowAll] = useState(false);
  const [limits, setLimits] = useState<Readonly<Record<string, number>>>({});
  const [revision, setRevision] = useState(0);
  const answer = useAnswer({ type: 'etcdKeys', filter, showAll, limits, selected, revision }, true);
  const choose = ({ type, path, listed }: KeyRow): void => {
    if (type !== 'key') setLimits({ ...limits, [path]: type === 'more' ? listed + PAGE : listed > 0 ? 0 : PAGE });
    if (type === 'more') return;
    showEtcdPath(path);
    setRevision(0);
  };
  const isKey = selected !== '' && !selected.endsWith('/');
  return (
    <div className={cx(styles['panel'], styles['keys'])} data-testid="key-browser">
      <p className={styles['note']}>{t('etcd.intro', { revision: answer?.revision ?? 0 })}</p>
      <div className={styles['row']} data-control>
        <input
          type="search"
          className={styles['field']}
          aria-label={t('etcd.filter')}
          placeholder={t('etcd.filter')}
          value={filter}
          data-testid="key-filter"
          onChange={({ target }) => setFilter(target.value)}
        />
        <label>
          <input type="checkbox" checked={showAll} onChange={({ target }) => setShowAll(target.checked)} />{' '}
          {t('etcd.showAll', { keys: answer?.keyCount ?? 0 })}
        </label>
      </div>
      <ul className={styles['tree']} aria-label={t('etcd.tree')} data-testid="key-tree">
        <li className={styles['root']}>/registry/</li>
        {answer?.rows.map((row) => (
          <TreeRow key={`${row.type} ${row.path}`} row={row} isSelected={row.path === selected} onChoose={choose} />
        ))}
        {answer?.rows.length === 0 && <li className={styles['root']}>{t('etcd.empty')}</li>}
      </ul>
      {answer && (
        <Watchers answer={answer} title={isKey ? t('etcd.watchKey') : t('etcd.watchDirectory', { path: selected || '/registry/' })} />
      )}
      {answer && isKey && <Revisions answer={answer} onChoose={setRevision} />}
    </div>
  );
}

interface TreeRowProps {
  readonly row: KeyRow;
  readonly isSelected: boolean;
  readonly onChoose: (row: KeyRow) => void;
}

function TreeRow({ row, isSelected, onChoose }: TreeRowProps): React.JSX.Element {
  const { t } = useTranslation('explorers');
  const { type, name, depth, count, listed, revision } = row;
  return (
    <li>
      <button
        type="button"
        style={{ '--depth': depth } as CSSProperties}
        data-type={type}
        data-path={row.path}
        data-testid="key-row"
        aria-expanded={type === 'directory' ? listed > 0 : undefined}
        aria-current={(isSelected && type !== 'more') || undefined}
        onClick={() => onChoose(row)}
      >
        <Icon name={type === 'key' ? 'file' : type === 'more' ? 'more' : listed > 0 ? 'chevronDown' : 'chevronRight'} size={14} />
        <span>{type === 'more' ? t('etcd.more', { left: count }) : name}</span>
        {type !== 'more' && <small>{type === 'key' ? t('etcd.revision', { revision }) : count.toLocaleString()}</small>}
      </button>
    </li>
  );
}

/** Draws the path of a change: from etcd to the API server, and on to its watchers. */
function Watchers({
  answer: { etcdWatches, watchers },
  title,
}: {
  readonly answer: EtcdKeysAnswer;
  readonly title: string;
}): React.JSX.Element {
  const { t } = useTranslation('explorers');
  if (etcdWatches.length === 0) return <Section title={title}>{t('etcd.unwatched')}</Section>;
  return (
    <Section title={title}>
      <div className={styles['fanOut']} data-testid="key-watchers">
        <ObjectCard size="line" name="etcd" icon={<ComponentIcon component="etcd" />} anchor="etcd" />
        <div data-anchor="servers" data-testid="key-servers">
          {etcdWatches.map(({ client, prefixes }) => (
            <ObjectCard key={client} size="line" name={client} icon={<ActorIcon actor={client} />} title={prefixes.join('\n')}>
              {prefixes.length > 1 && <Note>{t('etcd.prefixes', { number: prefixes.length })}</Note>}
            </ObjectCard>
          ))}
        </div>
        <div data-testid="key-clients">
          {watchers.map(({ client, count, resources, selector }, index) => (
            <ObjectCard
              key={client}
              size="line"
              anchor={`${index}`}
              name={count > 1 ? `${client} ×${count}` : client}
              icon={<ActorIcon actor={client} />}
              title={[client, ...resources].join('\n')}
            >
              <Note>
                {selector ||
                  (resources.length > RESOURCES_NAMED ? t('etcd.resources', { number: resources.length }) : resources.join(', '))}
              </Note>
            </ObjectCard>
          ))}
          {watchers.length === 0 && <Note>{t('etcd.noClients')}</Note>}
        </div>
        <Edges
          links={[
            { from: 'etcd', to: 'servers', state: 'now' },
            ...watchers.map((_, index) => ({ from: 'servers', to: `${index}`, state: 'now' }) as const),
          ]}
        />
      </div>
      <p className={styles['note']}>{t('etcd.onlyServer')}</p>
    </Section>
  );
}

function Revisions({
  answer,
  onChoose,
}: {
  readonly answer: EtcdKeysAnswer;
  readonly onChoose: (revision: number) => void;
}): React.JSX.Element {
  const { t } = useTranslation('explorers');
  const { revisions, value, compactRevision } = answer;
  const oldest = revisions.at(-1);
  if (!oldest) return <p className={styles['note']}>{t('etcd.missing')}</p>;

  const written = revisions.find(({ revision }) => revision === value?.revision);
  const changed = (written?.fields ?? []).flatMap((path) => path.split('.')[1] ?? []);
  return (
    <>
      <Section title={t('etcd.revisions')}>
        <ol className={styles['choices']} data-testid="key-revisions">
          {revisions.map(({ revision, change, fields }, index) => (
            <li key={revision}>
              {/* The newest row follows later writes. */}
              <button type="button" aria-current={revision === value?.revision || undefined} onClick={() => onChoose(index && revision)}>
                <b>{revision}</b>
                <span>{fields.join(', ') || t(`etcd.change.${change}`)}</span>
              </button>
            </li>
          ))}
        </ol>
        {oldest.change !== 'created' && oldest.revision <= compactRevision && (
          <p className={styles['note']}>{t('etcd.compacted', { revision: compactRevision })}</p>
        )}
      </Section>
      {value && (
        <Section title={t('etcd.value', { revision: value.revision })}>
          <MarkedJson value={value.object} marked={['resourceVersion', ...changed]} />
          <p className={styles['note']}>{t('etcd.protobuf')}</p>
        </Section>
      )}
    </>
  );
}
