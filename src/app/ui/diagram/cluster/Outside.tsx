// The things outside the cluster: clients, visitors, load balancers and other hosts.
import type { ReactNode } from 'react';
import type { PlacedEntrance } from '#app/scenes/cluster/entrance-layout.ts';
import type { Outsider } from '#app/scenes/cluster/entrances.ts';
import { textOf } from '#app/scenes/cluster/fit-words.ts';
import type { ClusterText } from '#app/scenes/cluster/tile-words.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';
import { formatCount } from '#app/scenes/traffic/format.ts';
import { boxStyle, useDrawing } from './context.ts';
import styles from './Entrances.module.css';
import { useFailureText } from './Request.tsx';
import { useClusterText } from './texts.ts';
import { Words } from './Words.tsx';

const person = (x: number): string => `M${x} 3a5 5 0 1 1 0 10 5 5 0 0 1 0-10ZM${x - 9} 25v-1a9 9 0 0 1 18 0v1Z`;

/** Each is filled, in a box of 64 by 28 units. */
const FIGURES = {
  person: person(32),
  people: [12, 32, 52].map(person).join(''),
  browser:
    'M17 1h30a3 3 0 0 1 3 3v20a3 3 0 0 1-3 3H17a3 3 0 0 1-3-3V4a3 3 0 0 1 3-3Zm-.5 8v15.5h31V9ZM18 3.8v2.4h2.4V3.8Zm4 0v2.4h2.4V3.8Z',
  terminal:
    'M17 1h30a3 3 0 0 1 3 3v20a3 3 0 0 1-3 3H17a3 3 0 0 1-3-3V4a3 3 0 0 1 3-3Zm5 7-1.6 1.7L25 14l-4.6 4.3L22 20l6.4-6Zm9 10v2.4h10V18Z',
  balancer:
    'M16 10a4 4 0 0 1 3.8 2.8H28L35 3h9V0l6 4.2L44 8.4v-3h-7.8l-5.3 7.4H44v-3l6 4.2-6 4.2v-3H30.9l5.3 7.4H44v-3l6 4.2-6 4.2v-3h-9l-7-9.8h-8.2A4 4 0 1 1 16 10Z',
  cloud: 'M21 26a8 8 0 0 1-1.4-15.9 11 11 0 0 1 21.2-1.5A8.8 8.8 0 0 1 43 26Z',
} as const;

interface Description {
  readonly figure: keyof typeof FIGURES;
  readonly name: string;
  readonly detail?: string | undefined;
  readonly tone?: 'bad' | 'warn' | undefined;
}

function describe(outsider: Outsider, t: ClusterText): Description {
  switch (outsider.type) {
    case 'client':
      return { figure: outsider.client ?? 'person', name: t(`outsider.${outsider.client ?? 'client'}`) };
    case 'visitors': {
      const { rate, failing } = outsider.traffic;
      const detail = failing > 0 ? t('outsider.failing', { percent: Math.max(1, Math.round(failing * 100)) }) : undefined;
      return { figure: 'people', name: t('outsider.visitors', { rate: formatCount(rate) }), detail, tone: detail ? 'bad' : undefined };
    }
    case 'balancer': {
      const { address } = outsider;
      return {
        figure: 'balancer',
        name: t('outsider.balancer'),
        detail: address || t('outsider.pending'),
        tone: address ? undefined : 'warn',
      };
    }
    case 'external':
      return { figure: 'cloud', name: outsider.host };
  }
}

interface OutsiderProps {
  readonly outsider: Outsider;
  readonly placed: PlacedEntrance;
  readonly origin: Box;
}

function OutsiderFigure({ outsider, placed, origin }: OutsiderProps): React.JSX.Element {
  const t = useClusterText();
  const failureText = useFailureText();
  const { showsCauses } = useDrawing();
  const { box, shape, words } = placed;
  const { figure, name, detail, tone } = describe(outsider, t);
  const failure = outsider.type === 'visitors' && showsCauses ? outsider.traffic.routes.find((each) => each.failure)?.failure : undefined;

  const texts = [...textOf('count', name), ...textOf('state', detail, { tone })];
  return (
    <div
      className={styles['outsider']}
      style={boxStyle(box, origin)}
      title={[name, detail, failure && failureText(failure)].filter(Boolean).join('\n')}
      data-testid={`cluster-${outsider.type}`}
      data-type={outsider.type}
      data-absent={(outsider.type === 'balancer' && outsider.address === '') || undefined}
    >
      <Words texts={texts} box={words} origin={box} side="above" />
      <svg viewBox="0 0 64 28" style={boxStyle(shape, box)} aria-hidden>
        <path d={FIGURES[figure]} />
      </svg>
    </div>
  );
}

export function Outside(): ReactNode {
  const t = useClusterText();
  const { scene, layout } = useDrawing();
  const { outside, entrances } = layout;
  if (!outside) return undefined;

  const placed = scene.outsiders.flatMap((outsider) => {
    const own = entrances.get(outsider.id);
    return own ? { outsider, placed: own } : [];
  });
  const label = { ...outside, y: outside.y + 2, height: (placed[0]?.placed.words.y ?? outside.y) - outside.y - 2 };
  return (
    <div className={styles['outside']} style={boxStyle(outside)} role="group" aria-label={t('outside')} data-testid="cluster-outside">
      <Words texts={textOf('kind', [t('outside'), t('outsideShort')])} box={label} origin={outside} side="inside" />
      {placed.map((each) => (
        <OutsiderFigure key={each.outsider.id} {...each} origin={outside} />
      ))}
    </div>
  );
}
