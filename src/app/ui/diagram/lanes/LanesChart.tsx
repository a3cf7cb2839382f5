// The lanes of any cluster, with their playhead and the list for a screen reader.
import { memo, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { eventSentences } from '#app/scenes/lanes/events.ts';
import { type LayoutOptions, layOutLanes } from '#app/scenes/lanes/layout.ts';
import type { Lanes } from '#protocol/lanes.ts';
import { useVersions } from '../useVersions.ts';
import { LanesDrawing } from './LanesDrawing.tsx';
import { Playhead } from './Playhead.tsx';
import styles from './Lanes.module.css';
import './texts.ts';

/** The sizes are px at a root font size of 16 px. Functions should keep their identity, because a new one lays the lanes out again. */
interface Props extends Omit<LayoutOptions, 't' | 'versions'> {
  readonly lanes: Lanes;
  readonly identityOf: (workload: string) => number;
  /** Without it there is no playhead. */
  readonly nowUs?: number;
  readonly onSeek?: ((atUs: number) => Promise<void>) | undefined;
}

const EventList = memo(function EventList({ lanes }: { readonly lanes: Lanes }): React.JSX.Element {
  const { t } = useTranslation('lanes');
  return (
    <ol className="sr-only" aria-label={t('events')} data-testid="lanes-events">
      {eventSentences(lanes, t).map((sentence, index) => (
        <li key={index}>{sentence}</li>
      ))}
    </ol>
  );
});

export function LanesChart(props: Props): React.JSX.Element | null {
  const { lanes, width, maxHeight, actionName, showsPod, groupOf, earlier, goal, identityOf, nowUs, onSeek } = props;
  const { t } = useTranslation('lanes');
  const pods = useMemo(() => [...(earlier?.pods ?? []), ...lanes.pods].map(({ pod }) => pod), [earlier, lanes]);
  const versions = useVersions(pods);
  const scene = useMemo(
    () => layOutLanes(lanes, { width, maxHeight, actionName, showsPod, groupOf, earlier, goal, versions, t }),
    [lanes, width, maxHeight, actionName, showsPod, groupOf, earlier, goal, versions, t],
  );
  if (!scene) return null;

  return (
    <div className={styles['chart']}>
      <LanesDrawing scene={scene} identityOf={identityOf} />
      {nowUs !== undefined && <Playhead scene={scene} nowUs={nowUs} onSeek={onSeek} />}
      <EventList lanes={lanes} />
    </div>
  );
}
