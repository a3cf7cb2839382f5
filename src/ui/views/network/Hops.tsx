import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { PacketHeader, PacketHop, RequestSummary } from '../../../protocol/index.ts';
import { formatVirtualTime } from '../../kit/virtualTime.ts';
import styles from './Network.module.css';
import { useHopText } from './texts.ts';

interface HopListProps {
  readonly hops: readonly PacketHop[];
  readonly active: number;
  /** Keeps the active hop in sight. */
  readonly follows: boolean;
  readonly onSelect: (index: number) => void;
}

export function HopList({ hops, active, follows, onSelect }: HopListProps): React.JSX.Element {
  const { t } = useTranslation('network');
  const text = useHopText();
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    if (follows) list.current?.children[active]?.scrollIntoView({ block: 'nearest' });
  }, [active, follows]);
  return (
    <ol ref={list} className={styles['hops']} aria-label={t('hops')}>
      {hops.map((hop, index) => {
        const { code, before, after, failed, params } = hop;
        const isTunnel = code === 'tunnel';
        const isChanged = before.source !== after.source || before.destination !== after.destination;
        return (
          <li key={`${index} ${code}`}>
            <button
              type="button"
              className={styles['hop']}
              aria-current={index === active ? 'step' : undefined}
              data-testid="packet-hop"
              data-code={code}
              data-failed={failed || undefined}
              data-source-before={before.source}
              data-destination-before={before.destination}
              data-source-after={after.source}
              data-destination-after={after.destination}
              onClick={() => onSelect(index)}
            >
              <HopNumber index={index} hop={hop} />
              <strong>{text(hop, 'title')}</strong>
              {isTunnel && <AddressRow label={t('outer')}>{params['outer']}</AddressRow>}
              <Header header={before} other={after} label={isTunnel ? t('inner') : isChanged ? t('before') : undefined} />
              {isChanged && <Header header={after} other={before} label={t('after')} />}
            </button>
          </li>
        );
      })}
    </ol>
  );
}

export function HopNumber({ index, hop }: { readonly index: number; readonly hop: PacketHop }): React.JSX.Element {
  return (
    <span className={styles['number']} data-failed={hop.failed || undefined}>
      {index + 1}
    </span>
  );
}

interface HeaderProps {
  readonly header: PacketHeader;
  /** Fields that differ from this header are highlighted. */
  readonly other: PacketHeader;
  readonly label: string | undefined;
}

function Header({ header, other, label }: HeaderProps): React.JSX.Element {
  const field = (name: keyof PacketHeader): React.ReactNode => (header[name] === other[name] ? header[name] : <mark>{header[name]}</mark>);
  return (
    <AddressRow label={label}>
      {field('source')} → {field('destination')}
    </AddressRow>
  );
}

function AddressRow({ label, children }: React.PropsWithChildren<Pick<HeaderProps, 'label'>>): React.JSX.Element {
  return (
    <span className={styles['header']}>
      {label !== undefined && <small>{label}</small>}
      <code>{children}</code>
    </span>
  );
}

/** Explains a hop, and quotes the rules or routes that applied. */
export function HopDetail({ index, hop }: { readonly index: number; readonly hop: PacketHop }): React.JSX.Element {
  const { t } = useTranslation('network');
  const text = useHopText();
  const { command = '', lines = [] } = hop.evidence ?? {};
  return (
    // The keyboard must be able to scroll a long listing.
    <div
      role="region"
      className={styles['detail']}
      data-testid="hop-detail"
      data-failed={hop.failed || undefined}
      aria-label={t('detail')}
      tabIndex={0}
    >
      <HopNumber index={index} hop={hop} />
      <p>{text(hop, 'text')}</p>
      {lines.length > 0 && (
        <pre>
          {command !== '' && <b>{`$ ${command}\n`}</b>}
          {lines.join('\n')}
        </pre>
      )}
    </div>
  );
}

interface RequestPickerProps {
  readonly requests: readonly RequestSummary[];
  readonly shown: number;
  readonly onPick: (id: number) => void;
}

const MARKS = { answered: '✓', failed: '✕', pending: '…' } as const;

export function RequestPicker({ requests, shown, onPick }: RequestPickerProps): React.JSX.Element {
  const { t } = useTranslation('network');
  return (
    <select
      className={styles['picker']}
      value={shown}
      aria-label={t('recent')}
      data-testid="network-request"
      onChange={({ target }) => onPick(Number(target.value))}
    >
      {requests.map(({ id, from, to, result, atUs }) => (
        <option key={id} value={id}>
          {`${MARKS[result]} ${from || t('box.outside')} → ${to} · ${t('sentAt', { time: formatVirtualTime(atUs).replace(/\.\d+$/, '') })}`}
        </option>
      ))}
    </select>
  );
}
