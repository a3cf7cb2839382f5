// Every shape and every actor's figure in its states.
import type { ReactNode } from 'react';
import type { PodLook } from '#app/scenes/diagram/pods.ts';
import { Zone } from '../../diagram/Card.tsx';
import { ShapeIcon } from '../../diagram/icons.tsx';
import { ActorFigure, type ActorKind } from '../../diagram/shapes/ActorFigure.tsx';
import { OBJECT_OUTLINES } from '../../diagram/shapes/object-outlines.tsx';
import { Shape, type ShapeKind, type ShapeProps } from '../../diagram/shapes/Shape.tsx';
import styles from './Gallery.module.css';

const LOOKS: readonly PodLook[] = ['ready', 'pending', 'notReady', 'failed', 'finished', 'terminating', 'down', 'ghost'];
const VERSIONS = [0, 1, 2, 3] as const;
const OBJECTS = Object.keys(OBJECT_OUTLINES) as readonly ShapeKind[];
const ACTORS: readonly ActorKind[] = ['client', 'controllers', 'scheduler', 'apiServer', 'etcd', 'kubelet', 'runtime', 'kernel'];
const ACTOR_STATES = ['idle', 'acting', 'stopped', 'absent'] as const;

const GROUPS: Readonly<Record<string, readonly ShapeProps[]>> = {
  'Shape: a pod in each look': LOOKS.map((look) => ({ kind: 'pod', look })),
  'Shape: a later version in each look': LOOKS.map((look) => ({ kind: 'pod', look, version: 1 })),
  'Shape: versions and containers': [
    ...VERSIONS.map((version) => ({ kind: 'pod', version }) as const),
    { kind: 'pod', containers: 2 },
    { kind: 'pod', containers: 3, version: 2 },
    { kind: 'pod', containers: 2, readyContainers: 1, look: 'notReady' },
    { kind: 'pod', isAssumed: true },
    { kind: 'podContents', containers: 2 },
    { kind: 'container' },
    { kind: 'container', look: 'notReady' },
    { kind: 'container', version: 1 },
  ],
  'Shape: the other kinds': OBJECTS.map((kind) => ({ kind })),
  'Shape: absent': OBJECTS.map((kind) => ({ kind, isAbsent: true })),
  'Shape: other states': [
    { kind: 'volume', files: 1 },
    { kind: 'volume', files: 2 },
    { kind: 'permission', isOpen: false },
    { kind: 'policy', isOpen: true },
    { kind: 'ingress', signs: [0, undefined, 2] },
    { kind: 'quota', fill: 1 },
  ],
};

function Group({ title, children }: { readonly title: string; readonly children: ReactNode }): React.JSX.Element {
  return (
    <Zone label={title} className={styles['shapes']} workload="gallery/0">
      {children}
    </Zone>
  );
}

/** Shows a shape at its usual size, and as an icon beside its kind. */
function Specimen(props: ShapeProps): React.JSX.Element {
  return (
    <figure>
      <Shape {...props} width={72} height={44} />
      <figcaption>
        <ShapeIcon {...props} /> {props.look ?? props.kind}
      </figcaption>
    </figure>
  );
}

export function Shapes(): React.JSX.Element {
  return (
    <section className={styles['wide']} aria-label="Shapes">
      {Object.entries(GROUPS).map(([title, specimens]) => (
        <Group key={title} title={title}>
          {specimens.map((props, index) => (
            <Specimen key={index} {...props} />
          ))}
        </Group>
      ))}
      <Group title={`ActorFigure: ${ACTOR_STATES.join(', ')}`}>
        {ACTORS.map((kind) => (
          <figure key={kind}>
            {ACTOR_STATES.map((state) => (
              <ActorFigure key={state} kind={kind} state={state} width={34} height={34} />
            ))}
            <figcaption>{kind}</figcaption>
          </figure>
        ))}
      </Group>
    </section>
  );
}
