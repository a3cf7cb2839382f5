// Draws a laid-out scene: machines with their pods, the bars above them, the disks below, and what is outside.
import { type ReactNode, useMemo, useRef, useState } from 'react';
import type { ClusterLayout } from '#app/scenes/cluster/layout.ts';
import { Paths } from '#app/scenes/cluster/paths.ts';
import type { ClusterScene } from '#app/scenes/cluster/scene.ts';
import { type Wire, wiresOf } from '#app/scenes/cluster/wires.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';
import { distinctNames } from '#app/scenes/diagram/distinct-names.ts';
import { fittedName, inLetters } from '#app/scenes/diagram/names.ts';
import { identityOf } from '#app/state/identity.ts';
import { useWorld } from '#app/state/store.ts';
import { FoldedServices, RouterBar, ServiceBar } from './Bars.tsx';
import { Call, PolicyWalls } from './Call.tsx';
import { Cause } from './Cause.tsx';
import styles from './Cluster.module.css';
import { TrafficDots, WireLines, trafficWires } from './Connections.tsx';
import { type ClusterControls, DrawingContext, boxStyle, useDrawing } from './context.ts';
import { DiskShelf } from './Disks.tsx';
import { MachineCard } from './MachineCard.tsx';
import { Outside } from './Outside.tsx';
import { useClusterText } from './texts.ts';
import { TileCard } from './TileCard.tsx';
import { useCall } from './useCall.ts';
import { useCause } from './useCause.ts';
import { Workloads } from './Workloads.tsx';

/** The average width of a letter on a plate, as a share of the font's size. */
const PLATE_LETTER_EM = 0.6;
const NO_PARTS: readonly string[] = [];

/** The machines with their zones, bands and doors. */
function Machines(): ReactNode {
  const t = useClusterText();
  const { layout } = useDrawing();
  const { machines, zones, bands, doors, sizes } = layout;

  // On a wide plate, the light, the state and the buttons need about half.
  const width = Math.min(...machines.map(({ box }) => box.width));
  const letters = Math.max(4, Math.floor(Math.max(Math.min(width - 6, 130), width * 0.5) / (sizes.plateFont * PLATE_LETTER_EM)));
  const names = machines.map(({ machine }) => machine.name);
  const labels = distinctNames(names, letters);
  return (
    <>
      {zones.map(({ name, box }) => (
        <div key={name} className={styles['zone']} style={boxStyle(box)} data-testid="cluster-zone" data-name={name}>
          <b title={name}>{name}</b>
        </div>
      ))}
      {machines.map((placed) => (
        <MachineCard
          key={placed.machine.id}
          placed={placed}
          label={fittedName(labels.get(placed.machine.name) ?? '', inLetters(letters))}
        />
      ))}
      {bands.map(({ name, box }, index) => (
        <div key={index} className={styles['band']} style={boxStyle(box)} data-testid="cluster-namespace" data-name={name}>
          <b>{t('machine.namespace', { name })}</b>
        </div>
      ))}
      {doors.map(({ id, door: { port, workload }, box, machine }) => (
        <span
          key={id}
          className={styles['door']}
          style={boxStyle(box)}
          title={t('service.door', { port, node: machine.machine.name })}
          data-identity={workload === undefined ? undefined : identityOf(workload)}
          data-testid="cluster-node-port"
        >
          {port}
        </span>
      ))}
    </>
  );
}

interface WaysProps {
  readonly paths: Paths;
  readonly wires: readonly Wire[];
  /** The legs of a call stand out, so the other lines are paler. */
  readonly stepsBack: boolean;
}

/** The standing connections between the parts, and the requests that keep travelling on them. */
function Ways({ paths, wires, stepsBack }: WaysProps): React.JSX.Element {
  const { width, height } = useDrawing().layout;

  return (
    <>
      <svg className={styles['lines']} width={width} height={height} data-steps-back={stepsBack || undefined} aria-hidden>
        <WireLines wires={wires} />
      </svg>
      <div className={styles['dots']}>
        <TrafficDots paths={paths} />
      </div>
    </>
  );
}

interface ClusterPictureProps {
  readonly scene: ClusterScene;
  readonly layout: ClusterLayout;
  readonly showsCauses: boolean;
  readonly controls?: ClusterControls | undefined;
}

export function ClusterPicture({ scene, layout, showsCauses, controls }: ClusterPictureProps): React.JSX.Element {
  const t = useClusterText();
  const [lastBoxes] = useState(() => new Map<string, Box>());
  const { paths, wires } = useMemo(() => {
    const found = new Paths(scene, layout);
    return { paths: found, wires: [...wiresOf(scene, layout, found), ...trafficWires(scene, found)] };
  }, [scene, layout]);

  // There is one arrow at a time. A request comes after the action that it follows, and an outdated one before it.
  const element = useRef<HTMLDivElement>(null);
  const cause = useCause(scene.request && !scene.request.isOutdated ? undefined : scene.cause, scene, layout, wires, element);
  const isUnderWay = useWorld(({ playing, frame }) => playing && frame !== undefined && frame.result === undefined);
  const hasNoCall = scene.request?.isOutdated === true && (isUnderWay || scene.cause !== undefined);
  const call = useCall({ scene, layout, paths, wires, showsCauses }, hasNoCall);
  const passed = call?.passed ?? NO_PARTS;
  const aim = cause?.placed.aim.tileId;
  const foreground = useMemo(() => {
    const tiles = aim === undefined ? (call?.tiles ?? []) : [aim];
    return isUnderWay && tiles.length > 0 ? tiles : undefined;
  }, [isUnderWay, aim, call]);
  const drawing = useMemo(
    () => ({ scene, layout, showsCauses, controls, lastBoxes, passed, foreground }),
    [scene, layout, showsCauses, controls, lastBoxes, passed, foreground],
  );

  const { width, height, folded, arriving, shelves } = layout;
  const hasTiles = scene.opened !== undefined || arriving.length > 0 || scene.machines.some(({ tiles }) => tiles.length > 0);
  const isEmpty = !hasTiles && scene.workloads.length + scene.disks.length === 0;
  return (
    <DrawingContext value={drawing}>
      <div
        ref={element}
        className={styles['picture']}
        style={{ width, height }}
        role="group"
        aria-label={t('label')}
        data-testid="cluster-picture"
        data-diagram
      >
        <Outside />
        <Workloads />
        {isEmpty && (
          <p className={styles['empty']} style={{ top: layout.workloads.box.y }}>
            {t(scene.machines.length === 0 ? 'noMachines' : 'noPods')}
          </p>
        )}
        {arriving.map((placed) => (
          <TileCard key={placed.tile.id} placed={placed} />
        ))}
        {folded && <FoldedServices box={folded} />}
        {scene.routers.map((router) => (
          <RouterBar key={router.key} router={router} />
        ))}
        {scene.services.map((service) => (
          <ServiceBar key={service.key} service={service} />
        ))}
        <Machines />
        {shelves.map((shelf) => (
          <DiskShelf key={shelf.id} shelf={shelf} />
        ))}
        <PolicyWalls />
        <Ways paths={paths} wires={call?.wires ?? wires} stepsBack={passed.length > 0 && !scene.request?.shares} />
        {call && <Call {...call} />}
        {cause && <Cause key={cause.text.sentence} {...cause} />}
      </div>
    </DrawingContext>
  );
}
