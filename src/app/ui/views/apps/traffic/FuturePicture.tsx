// One future at one moment: the visitors' requests on their way to the pods.
import { useTranslation } from 'react-i18next';
import type { FutureFrame } from '#protocol/index.ts';
import { PITCH } from '#app/scenes/apps/pod-slots.ts';
import { Note, ObjectCard } from '#app/ui/diagram/Card.tsx';
import { Edges } from '#app/ui/diagram/Edge.tsx';
import { NamedPod } from '#app/ui/diagram/NamedPod.tsx';
import { Dots } from '#app/ui/diagram/Dots.tsx';
import { pathOf as tripOf } from '#app/scenes/traffic/dots.ts';
import styles from './Futures.module.css';
import { Cpu, Share } from './PodLoad.tsx';

interface Props {
  readonly name: string;
  readonly frame: FutureFrame;
  /** The maximum number of pods in either future. */
  readonly rows: number;
}

export function FuturePicture({ name, frame: { pods, morePods, requests }, rows }: Props): React.JSX.Element {
  const { t } = useTranslation('traffic');
  // Only the last leg is drawn.
  const drawn = requests
    .map(({ route, failed }) => ({ route: ['source', route.at(-1) ?? ''], failed }))
    .filter(({ route, failed }) => failed || pods.some(({ key }) => key === route[1]));
  const links = pods.map(({ key, phase }) => ({ from: 'source', to: key, state: phase === 'Running' ? undefined : ('faint' as const) }));
  return (
    <div className={styles['picture']} style={{ minHeight: Math.max(2, rows) * PITCH.line }}>
      <ObjectCard anchor="source" kind={t('visitors.title')} name={name}>
        {morePods > 0 && <Note>{t('futures.more', { more: morePods })}</Note>}
      </ObjectCard>
      <div>
        {pods.map(({ key, traffic, isOriginal, ...pod }) => (
          <NamedPod
            key={key}
            pod={pod}
            anchor={key}
            size="line"
            aside={
              pod.phase === 'Running' ? (
                <>
                  {pod.version} {traffic && <Cpu traffic={traffic} />}
                </>
              ) : pod.status === 'Running' ? (
                pod.phase
              ) : (
                pod.status
              )
            }
            controls={traffic && <Share traffic={traffic} />}
            version={isOriginal ? 0 : 1}
            onDoubleClick={undefined}
          />
        ))}
      </div>
      <Edges links={links}>
        {(pathOf) => (
          // A request that reached no pod ends just outside the card.
          <Dots
            requests={drawn}
            stride={1}
            pathOf={(request) => tripOf(request, (from, to) => pathOf(from, to) ?? pathOf(from, pods[0]?.key ?? '')?.replace(/C.*/, 'h14'))}
            time="clock"
          />
        )}
      </Edges>
    </div>
  );
}
