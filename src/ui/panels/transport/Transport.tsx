import { useRef } from 'react';
import type { RefObject } from 'react';
import { useTranslation } from 'react-i18next';
import { BEAT_SPEEDS, GRANULARITIES, REALTIME_SPEEDS, paceOf } from '../../../state/player.ts';
import { useWorld, world } from '../../../state/store.ts';
import type { Granularity } from '../../../protocol/index.ts';
import { usePreferences, useUiScale } from '../../kit/preferences.ts';
import { useTouch } from '../../kit/screen.ts';
import { useSize } from '../../kit/useSize.ts';
import { Button, IconButton } from '../../kit/Button.tsx';
import { foldTimeline, useLayout } from '../../actions/layout.ts';
import { formatVirtualTime } from '../../kit/virtualTime.ts';
import { ChapterBar } from './ChapterBar.tsx';
import { LevelSwitch } from './LevelSwitch.tsx';
import { PaceMenu } from './PaceMenu.tsx';
import { useMoves } from './useMoves.ts';
import styles from './Timeline.module.css';

/** Below this width, the step and speed fields collapse into one menu. */
const FIELDS_FROM_PX = 840;
/** Below this width, the level switch also moves into that menu. */
const LEVELS_FROM_PX = 680;
const BARE_PX = 520;
/** The minimum width at which the clock is shown. */
const CLOCK_PX = 360;
/** Skipped time shorter than this is not displayed. */
const SKIP_SHOWN_US = 50_000;

interface Room {
  /** Only the play and step buttons fit, as beside the inspector on a small screen. */
  readonly tight: boolean;
  /** There is room for the clock. */
  readonly told: boolean;
  /** There is room for labelled fields. */
  readonly roomy: boolean;
  readonly levels: boolean;
}

function useRoom(bar: RefObject<HTMLDivElement | null>): Room {
  const presenter = usePreferences((state) => state.presenter);
  const { width } = useSize(bar);
  const scale = useUiScale();
  // Touch buttons are wider.
  const fingers = useTouch() ? 1.3 : 1;
  // Before the first measurement, assume the wide layout that most users get.
  const isWider = (px: number): boolean => width === 0 || width >= px;
  return {
    tight: !isWider(BARE_PX * scale * fingers),
    told: isWider(CLOCK_PX * scale),
    roomy: !presenter && isWider(FIELDS_FROM_PX * fingers),
    levels: isWider(LEVELS_FROM_PX * scale * fingers),
  };
}

/** The playback controls: play, step and step back, the step size, the speed and the clock. */
export function Transport({ asList, onList }: { readonly asList: boolean; readonly onList: (asList: boolean) => void }): React.JSX.Element {
  const { t } = useTranslation('timeline');
  const past = useWorld((state) => state.model.position < state.model.endPosition);
  const isStory = useWorld((state) => state.level === 'story');
  const folded = useLayout((state) => state.timelineFolded) || isStory;
  const presenter = usePreferences((state) => state.presenter);
  const bar = useRef<HTMLDivElement>(null);
  const { tight, told, roomy, levels } = useRoom(bar);
  /** The lanes and the list show messages, so opening them leaves the Story level. */
  const unfold = (): void => {
    if (isStory) world.setLevel('messages');
    foldTimeline(false);
  };
  return (
    <div ref={bar} className={styles['transport']} role="toolbar" aria-label={t('transport')}>
      <StepButtons tight={tight} />
      {isStory && !tight && <ChapterBar />}
      {roomy && !isStory && <StepBy />}
      {roomy ? <Speed /> : <PaceMenu />}
      {told && <Clock brief={tight || isStory || !roomy} />}
      {(!isStory || tight) && <span className={styles['room']} />}
      {past && <Fork />}
      {levels && <LevelSwitch />}
      {!presenter && !tight && (
        <IconButton
          icon="list"
          label={asList && !isStory ? t('asLanes') : t('asList')}
          aria-pressed={asList && !isStory}
          onClick={() => {
            onList(isStory || !asList);
            if (isStory) unfold();
          }}
          data-testid="timeline-list"
        />
      )}
      <IconButton
        icon={folded ? 'unfoldUp' : 'foldDown'}
        label={folded ? t('unfold') : t('fold')}
        onClick={() => (folded ? unfold() : foldTimeline(true))}
        data-testid="fold-timeline"
      />
    </div>
  );
}

function StepButtons({ tight }: { readonly tight: boolean }): React.JSX.Element {
  const { t } = useTranslation('timeline');
  const { playing, toStart, back, toggle, next, toEnd } = useMoves();
  const props = (testId: string, onClick: (() => void) | undefined): object => ({
    unavailable: !onClick,
    onClick,
    'data-testid': testId,
    'data-moves': '',
  });
  const label = playing ? t('pause') : t('play');
  const play = {
    look: 'primary',
    icon: playing ? 'pause' : 'play',
    'data-playing': playing || undefined,
    ...props('play', toggle),
  } as const;
  return (
    <>
      {!tight && <IconButton icon="toStart" label={t('start')} {...props('to-start', toStart)} />}
      <IconButton icon="stepBack" label={t('stepBack')} {...props('step-back', back)} />
      {tight ? (
        <IconButton {...play} label={label} />
      ) : (
        <Button {...play} className={styles['play']}>
          {label}
        </Button>
      )}
      <IconButton icon="step" label={t('step')} {...props('step', next)} />
      {!tight && <IconButton icon="toEnd" label={t('end')} {...props('to-end', toEnd)} />}
    </>
  );
}

/** Discards the history after the playhead, so that the session can branch from there. */
function Fork(): React.JSX.Element {
  const { t } = useTranslation('timeline');
  return <IconButton icon="fork" label={t('fork')} hint={t('forkHint')} onClick={() => void world.fork()} data-testid="fork" />;
}

function StepBy(): React.JSX.Element {
  const { t } = useTranslation('timeline');
  const granularity = useWorld((state) => state.granularity);
  return (
    <label className={styles['field']}>
      <span>{t('by')}</span>
      <select value={granularity} data-testid="granularity" onChange={(event) => world.setGranularity(event.target.value as Granularity)}>
        {GRANULARITIES.map((each) => (
          <option key={each} value={each}>
            {t(`granularity.${each}`)}
          </option>
        ))}
      </select>
    </label>
  );
}

function Speed(): React.JSX.Element {
  const { t } = useTranslation('timeline');
  const { mode, speed } = useWorld((state) => state.pace);
  return (
    <label className={styles['field']}>
      <span className={styles['hidden']}>{t('speed')}</span>
      <select
        value={`${mode} ${speed}`}
        title={t('speed')}
        className={mode === 'beats' ? styles['short'] : undefined}
        data-testid="speed"
        onChange={(event) => world.setPace(paceOf(event.target.value))}
      >
        <optgroup label={t('byBeat')}>
          {BEAT_SPEEDS.map((each) => (
            <option key={each} value={`beats ${each}`}>
              {t('beats', { speed: each })}
            </option>
          ))}
        </optgroup>
        <optgroup label={t('byClock')}>
          {REALTIME_SPEEDS.map((each) => (
            <option key={each} value={`realtime ${each}`}>
              {t('realtime', { speed: each })}
            </option>
          ))}
        </optgroup>
      </select>
    </label>
  );
}

/** Shows the virtual time, and how much of it the last move skipped. */
function Clock({ brief }: { readonly brief: boolean }): React.JSX.Element {
  const { t } = useTranslation('timeline');
  const nowUs = useWorld((state) => state.model.nowUs);
  const quiet = useWorld((state) => !state.playing && state.stopped === 'quiet' && state.model.quiet);
  // Real-time playback never skips time.
  const skippedUs = useWorld((state) => (state.playing && state.pace.mode === 'realtime' ? 0 : state.skippedUs));
  return (
    <span className={styles['clock']} title={t('clockHint')}>
      <time data-testid="clock">{formatVirtualTime(nowUs)}</time>
      {!brief && (
        <span className={styles['skipped']}>
          {quiet
            ? t('quiet')
            : skippedUs >= SKIP_SHOWN_US
              ? t('skipped', { seconds: (skippedUs / 1e6).toFixed(skippedUs < 1e7 ? 2 : 0) })
              : ''}
        </span>
      )}
    </span>
  );
}
