// The user's moves beside those of the real part, on the same events.
import { useTranslation } from 'react-i18next';
import { groupBy } from '#lib/base/group-by.ts';
import { shortPodName } from '#app/scenes/diagram/names.ts';
import type { SeatResult, SeatState } from '#protocol/seats.ts';
import { deedText } from './Verdict.tsx';
import styles from './Seat.module.css';

type Pods = SeatResult['pods'];

const DEEDS_MAX = 20;

const isPlaced = ({ node, phase }: Pods[number]): boolean => node !== '' && phase !== 'Failed';
const namesOf = (pods: Pods): string => pods.map(({ name }) => shortPodName(name)).join(', ');

/** The pods of each node, and those that got none or were refused. */
function Placement({ pods }: { readonly pods: Pods }): React.JSX.Element {
  const { t } = useTranslation('seats');
  const byNode = [...groupBy(pods.filter(isPlaced), ({ node }) => node)].sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }));
  const pending = pods.filter(({ node }) => node === '');
  const refused = pods.filter(({ phase }) => phase === 'Failed');
  return (
    <ul className={styles['placement']}>
      <li>
        <b>{t('comparison.placed', { placed: pods.filter(isPlaced).length, all: pods.length })}</b>
      </li>
      {byNode.map(([node, own]) => (
        <li key={node}>
          <b>{node}</b> {namesOf(own)}
        </li>
      ))}
      {pending.length > 0 && <li>{t('comparison.pending', { pods: namesOf(pending) })}</li>}
      {refused.length > 0 && <li data-mistake>{t('comparison.refused', { pods: namesOf(refused) })}</li>}
    </ul>
  );
}

interface SideProps {
  readonly title: string;
  readonly result: SeatResult;
  /** For each deed. */
  readonly mistakes?: readonly boolean[];
  readonly showsPlacement: boolean;
  readonly testId: string;
}

function Side({ title, result: { deeds, pods }, mistakes = [], showsPlacement, testId }: SideProps): React.JSX.Element {
  const { t } = useTranslation('seats');
  return (
    <div className={styles['side']} data-testid={testId}>
      <h4>{title}</h4>
      <small>{t('comparison.moves', { count: deeds.length })}</small>
      <ol>
        {deeds.slice(0, DEEDS_MAX).map((deed, index) => (
          <li key={index} data-mistake={mistakes[index] || undefined}>
            {deedText(deed, t)}
            {mistakes[index] && ' ✕'}
          </li>
        ))}
      </ol>
      {showsPlacement && <Placement pods={pods} />}
    </div>
  );
}

interface Props {
  readonly seat: SeatState;
  readonly comparison: NonNullable<SeatState['comparison']>;
}

export function Comparison({ seat: { parts, turns }, comparison: { user, real } }: Props): React.JSX.Element {
  const { t } = useTranslation('seats');
  const only = parts.length === 1 ? parts[0] : undefined;
  const showsPlacement = only === 'scheduler';
  const mistakes = turns.filter(({ deed }) => deed).map(({ verdict }) => verdict.isMistake);
  const lead = showsPlacement ? user.pods.filter(isPlaced).length - real.pods.filter(isPlaced).length : 0;
  const realTitle = only ? t('comparison.real', { part: t(`part.${only}`) }) : t('comparison.realParts');

  return (
    <div className={styles['section']} data-testid="seat-comparison">
      <p className={styles['lesson']} data-testid="game-result">
        {t(`comparison.lesson.${only ?? 'all'}`)} {lead !== 0 && t(lead > 0 ? 'comparison.more' : 'comparison.fewer')}
      </p>
      <h3>{t('comparison.title')}</h3>
      <div className={styles['sides']}>
        <Side title={t('comparison.user')} result={user} mistakes={mistakes} showsPlacement={showsPlacement} testId="game-student" />
        <Side title={realTitle} result={real} showsPlacement={showsPlacement} testId="game-scheduler" />
      </div>
    </div>
  );
}
