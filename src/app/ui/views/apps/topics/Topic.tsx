import type { ComponentProps, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { AppPicture } from '#app/state/view-sections.ts';
import { Canvas } from '#app/ui/diagram/Canvas.tsx';
import { Edges, type Link } from '#app/ui/diagram/Edge.tsx';
import { NamedPod } from '#app/ui/diagram/NamedPod.tsx';
import { More, usePod } from '../parts.tsx';
import styles from './Topics.module.css';

interface TopicProps {
  readonly picture: Exclude<AppPicture, 'objects' | 'release' | 'trials'>;
  readonly links: readonly Link[];
  readonly more?: number;
  readonly alongLinks?: ComponentProps<typeof Edges>['children'];
  readonly children: ReactNode;
}

/** The picture of one topic. Each child is a column of cards. */
export function Topic({ picture, links, more = 0, alongLinks, children }: TopicProps): React.JSX.Element {
  const { t } = useTranslation('apps');
  return (
    <Canvas label={t(`${picture}.name`)} className={styles['topic']} mayEnlarge data-testid={`apps-${picture}`}>
      <div className={styles[picture]}>{children}</div>
      <More count={more} />
      <Edges links={links}>{alongLinks}</Edges>
    </Canvas>
  );
}

type PodProps = Omit<ComponentProps<typeof NamedPod>, 'pod'> & { readonly podKey: string; readonly count?: number };

/** A pod that may stand for several. */
export function TopicPod({ podKey, count = 1, ...rest }: PodProps): ReactNode {
  const pod = usePod(podKey);
  return pod && <NamedPod pod={pod} hasBadge={false} aside={count > 1 && `× ${count}`} data-testid={`object-Pod-${pod.name}`} {...rest} />;
}
