// One future at one moment: the visitors' requests on their way to the pods.
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { FutureFrame, FuturePod } from '../../../../protocol/index.ts';
import { identityOf } from '../../../../state/identity.ts';
import type { Legs } from '../../../../view/traffic/dots.ts';
import { PhaseGlyph } from '../../../kit/PhaseGlyph.tsx';
import { useSize } from '../../../kit/useSize.ts';
import { Dots } from './Dots.tsx';
import styles from './Futures.module.css';
import { CpuBar, CpuText, Share } from './PodLoad.tsx';

const SOURCE_WIDTH = 84;
const MAX_POD_WIDTH = 290;
const MIN_GAP = 40;
const DOTS = 8;

function PodRow({ pod: { name, phase, status, version, workload, isOriginal, traffic } }: { readonly pod: FuturePod }): React.JSX.Element {
  const isRunning = phase === 'Running';
  return (
    <div
      className={styles['pod']}
      title={name}
      data-identity={identityOf(workload)}
      data-phase={phase}
      data-original={isOriginal || undefined}
    >
      <PhaseGlyph phase={phase} />
      <code>{name.slice(name.lastIndexOf('-') + 1)}</code>
      <span>{isRunning ? version : phase === 'NotReady' && status === 'Running' ? phase : status}</span>
      {traffic && isRunning && <CpuText traffic={traffic} />}
      {traffic && (isRunning || traffic.share > 0) && <Share traffic={traffic} />}
      {traffic && isRunning && <CpuBar traffic={traffic} />}
    </div>
  );
}

interface Props {
  readonly name: string;
  readonly frame: FutureFrame;
  /** The maximum number of pods in either future. */
  readonly rows: number;
  readonly isPlaying: boolean;
}

const ROW_HEIGHT = 30;

export function FuturePicture({ name, frame: { pods, morePods, requests }, rows, isPlaying }: Props): React.JSX.Element {
  const { t } = useTranslation('traffic');
  const box = useRef<HTMLDivElement>(null);
  const { width } = useSize(box);
  const height = Math.max(2, rows) * ROW_HEIGHT;
  const podsX = Math.max(SOURCE_WIDTH + MIN_GAP, width - MAX_POD_WIDTH);
  const middle = (SOURCE_WIDTH + podsX) / 2;
  const paths = new Map(
    pods.map(({ key }, row) => {
      const y = (row + 0.5) * ROW_HEIGHT;
      return [key, `M${SOURCE_WIDTH} ${height / 2}C${middle} ${height / 2} ${middle} ${y} ${podsX} ${y}`];
    }),
  );
  // Only the last leg is drawn. A request that reached no pod ends just outside the card.
  const legs: Legs = (_, to) => paths.get(to) ?? `M${SOURCE_WIDTH} ${height / 2}h14`;
  const drawn = requests
    .map(({ route, failed }) => ({ route: route.slice(-2), failed }))
    .filter(({ route, failed }) => failed || paths.has(route[1] ?? ''));
  return (
    <div ref={box} className={styles['picture']} style={{ height }}>
      <svg width={width} height={height} aria-hidden="true">
        {pods.map(({ key, phase }) => (
          <path key={key} d={paths.get(key)} data-idle={phase !== 'Running' || undefined} />
        ))}
      </svg>
      <div className={styles['source']} style={{ width: SOURCE_WIDTH }}>
        {t('visitors.title')}
        <b>{name}</b>
        {morePods > 0 && t('futures.more', { more: morePods })}
      </div>
      <div className={styles['pods']} style={{ left: podsX }}>
        {pods.map((pod) => (
          <PodRow key={pod.key} pod={pod} />
        ))}
      </div>
      <Dots requests={drawn} count={DOTS} legs={legs} motion={isPlaying ? 'playing' : 'frozen'} />
    </div>
  );
}
