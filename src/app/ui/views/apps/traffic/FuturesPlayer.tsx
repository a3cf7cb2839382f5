// Two futures side by side, under one playhead.
import { useTranslation } from 'react-i18next';
import type { Future } from '#protocol/index.ts';
import { columnsOf, scaleOf } from '#app/scenes/traffic/chart.ts';
import { Button } from '#app/ui/kit/Button.tsx';
import { formatClock } from '#app/scenes/traffic/format.ts';
import { FuturePicture } from './FuturePicture.tsx';
import styles from './Futures.module.css';
import { RequestsPlot } from './RequestsChart.tsx';
import { useFramePlayer } from './useFramePlayer.ts';

interface Props {
  readonly name: string;
  readonly titles: readonly string[];
  readonly futures: readonly Future[];
  readonly seconds: number;
}

export function FuturesPlayer({ name, titles, futures, seconds }: Props): React.JSX.Element {
  const { t } = useTranslation('traffic');
  const frames = futures[0]?.frames ?? [];
  const player = useFramePlayer(frames.length);
  const second = frames[player.index]?.second ?? 0;
  const scale = scaleOf(futures.flatMap((future) => columnsOf(future.seconds, 0, seconds - 1, seconds)));
  const rows = Math.max(...futures.flatMap((future) => future.frames.map(({ pods }) => pods.length)));
  const action = player.isPlaying ? 'pause' : second === seconds ? 'replay' : 'play';
  return (
    <>
      <div className={styles['pair']}>
        {futures.map((future, side) => {
          const frame = future.frames[player.index];
          if (!frame) return undefined;
          const columns = columnsOf(future.seconds, 0, second - 1, seconds);
          return (
            <section key={side} className={styles['future']} aria-label={titles[side]} data-testid="future" data-failed={frame.failed}>
              <h3>{titles[side]}</h3>
              {future.errors.length > 0 && <p className={styles['error']}>{future.errors.join('\n')}</p>}
              <FuturePicture name={name} frame={frame} rows={rows} />
              <RequestsPlot {...frame} title={t('chart.title')} name={name} columns={columns} from={0} span={seconds} scale={scale} />
            </section>
          );
        })}
      </div>
      <div className={styles['transport']}>
        <Button look="outlined" icon={player.isPlaying ? 'pause' : 'play'} data-testid="futures-play" onClick={() => player.toggle()}>
          {t(`futures.${action}`)}
        </Button>
        <input
          type="range"
          min={0}
          max={frames.length - 1}
          value={player.index}
          aria-label={t('futures.time')}
          aria-valuetext={String(second)}
          data-testid="futures-time"
          onChange={({ target }) => player.seek(Number(target.value))}
        />
        <span>{`+${formatClock(second)}`}</span>
      </div>
    </>
  );
}
