// Each part of the diagram kit in its states.
import type { ReactNode } from 'react';
import { Chip, Note, ObjectCard, Row, Zone } from '../../diagram/Card.tsx';
import { Chart } from '../../diagram/Chart.tsx';
import { CountdownRing } from '../../diagram/Countdown.tsx';
import { Edges, type Link } from '../../diagram/Edge.tsx';
import { Gauge } from '../../diagram/Gauge.tsx';
import { KindIcon } from '../../diagram/icons.tsx';
import { Machine } from '../../diagram/Machine.tsx';
import { NamedPod } from '../../diagram/NamedPod.tsx';
import { Button, IconButton } from '../../kit/Button.tsx';
import styles from './Gallery.module.css';
import { POD_STATES, type Texts } from './samples.ts';

const HIGHLIGHTS = ['now', 'selected', 'refused', 'faint'] as const;
const TONES = ['now', 'good', 'warn', 'bad', 'soft', 'identity'] as const;
const NODE_STATES = ['ready', 'notReady', 'unknown', 'off', 'cordoned', 'memoryPressure', 'diskPressure', 'bare'] as const;
const EDGES: readonly Partial<Link>[] = [
  { end: 'arrow' },
  { isDashed: true },
  { state: 'stale' },
  ...HIGHLIGHTS.map((state) => ({ state })),
];

function Group({ title, children }: { readonly title: string; readonly children: ReactNode }): React.JSX.Element {
  return (
    <Zone label={title} className={styles['group']} workload="gallery/0">
      {children}
    </Zone>
  );
}

function Pods({ name, tag }: Texts): ReactNode {
  return (['card', 'line', 'dot'] as const).map((size) => (
    <Group key={size} title={`NamedPod: ${size}`}>
      {POD_STATES.map((state, index) => (
        <NamedPod key={index} size={size} pod={{ ...state, name: `${name}-7867c9d5f-9dw7x`, workload: `gallery/${index}`, version: tag }} />
      ))}
    </Group>
  ));
}

function Objects({ name, words }: Texts): ReactNode {
  return (['large', 'card', 'line'] as const).map((size) => {
    const card = { size, name, kind: 'Service', icon: <KindIcon kind="Service" /> };
    return (
      <Group key={size} title={`ObjectCard: ${size}`}>
        <ObjectCard {...card} aside=":80">
          <Note>{words}</Note>
        </ObjectCard>
        <ObjectCard {...card} workload="gallery/1" extra={words} />
        <ObjectCard {...card} isAbsent />
        {HIGHLIGHTS.map((highlight) => (
          <ObjectCard key={highlight} {...card} highlight={highlight} />
        ))}
      </Group>
    );
  });
}

function SmallParts({ name, words }: Texts): React.JSX.Element {
  return (
    <Group title="Chip, Note, Row, Gauge, Countdown">
      {TONES.map((tone) => (
        <ObjectCard key={tone} name={tone} aside={<CountdownRing left={0.6} seconds={18} title={words} />}>
          <Chip tone={tone}>app={name}</Chip>
          <Note tone={tone}>{words}</Note>
          <Row tone={tone}>
            <span>{name}</span>
            <b>80</b>
          </Row>
          <Gauge share={0.6} tone={tone} label="CPU" marks={[{ share: 0.8 }]}>
            60%
          </Gauge>
        </ObjectCard>
      ))}
    </Group>
  );
}

function EdgeStates({ tag }: Texts): React.JSX.Element {
  return (
    <Group title="Edges">
      {EDGES.map((look, index) => (
        <div key={index} className={styles['ends']}>
          <Chip anchor="from">A</Chip>
          <Chip anchor="to">B</Chip>
          <Edges links={[{ ...look, from: 'from', to: 'to', label: look.state === 'now' ? tag : undefined }]} />
        </div>
      ))}
    </Group>
  );
}

export function Specimens(texts: Texts): React.JSX.Element {
  const { name, words } = texts;
  return (
    <>
      <Pods {...texts} />
      <Objects {...texts} />
      <Group title="Machine">
        {NODE_STATES.map((state) => (
          <Machine key={state} name="node-1" state={state} />
        ))}
      </Group>
      <SmallParts {...texts} />
      <EdgeStates {...texts} />
      <Group title="Chart, Button">
        <Chart title={name} summary={words} className={styles['chart']}>
          {({ width, height }) => <path d={`M0 ${height} L${width / 2} 4 L${width} ${height / 2}`} data-mark="line" data-tone="now" />}
        </Chart>
        {(['primary', 'outlined', 'quiet'] as const).map((look) => (
          <Button key={look} small look={look}>
            {look}
          </Button>
        ))}
        <IconButton small icon="trash" label={words} />
      </Group>
    </>
  );
}
