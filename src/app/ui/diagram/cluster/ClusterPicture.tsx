// Draws a laid-out scene: machines with their pods, the bars above them, the disks below, and what is outside.
import { type ReactNode, useMemo, useState } from 'react';
import { arrowLabelSize } from '#app/scenes/cluster/arrow-label.ts';
import { type Replacement, type RequestWay, replacementsOf, requestWay } from '#app/scenes/cluster/journeys.ts';
import type { ClusterLayout } from '#app/scenes/cluster/layout.ts';
import { Paths } from '#app/scenes/cluster/paths.ts';
import type { ClusterScene } from '#app/scenes/cluster/scene.ts';
import { type Wire, wiresOf } from '#app/scenes/cluster/wires.ts';
import type { Box, Point } from '#app/scenes/diagram/curve.ts';
import { distinctNames } from '#app/scenes/diagram/distinct-names.ts';
import { fittedName, inLetters } from '#app/scenes/diagram/names.ts';
import { identityOf } from '#app/state/identity.ts';
import { Arrow, ArrowLabel } from './Arrow.tsx';
import { FoldedServices, RouterBar, ServiceBar } from './Bars.tsx';
import styles from './Cluster.module.css';
import { TrafficDots, WireLines, trafficWires } from './Connections.tsx';
import { type ClusterControls, DrawingContext, boxStyle, useDrawing } from './context.ts';
import { DiskShelf } from './Disks.tsx';
import { MachineCard } from './MachineCard.tsx';
import { Outside } from './Outside.tsx';
import { RequestEnd, RequestLine, RequestNote } from './Request.tsx';
import { useClusterText } from './texts.ts';
import { TileCard } from './TileCard.tsx';
import { Workloads } from './Workloads.tsx';

/** The average width of a letter on a plate, as a share of the font's size. */
const PLATE_LETTER_EM = 0.6;
const NOTE_TOP_PX = 9;

/** The machines with their zones, bands and doors. */
export function Machines(): ReactNode {
  const t = useClusterText();
  const { layout, annotations } = useDrawing();
  const { machines, zones, bands, doors, sizes } = layout;

  // On a wide plate, the light, the state and the buttons need about half.
  const width = Math.min(...machines.map(({ box }) => box.width)) - (annotations?.asideWidth ?? 0);
  const letters = Math.max(4, Math.floor(Math.max(Math.min(width - 6, 130), width * 0.5) / (sizes.plateFont * PLATE_LETTER_EM)));
  const names = machines.map(({ machine }) => machine.name);
  const labels = distinctNames(names, letters);
  return (
    <>
      {zones.map(({ name, box }) => {
        const { attributes, aside } = annotations?.zone(name) ?? {};
        return (
          <div key={name} className={styles['zone']} style={boxStyle(box)} data-testid="cluster-zone" data-name={name} {...attributes}>
            <b title={name}>{name}</b>
            {aside}
          </div>
        );
      })}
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

function ReplacedBy({ middle }: { readonly middle: Point }): React.JSX.Element {
  const text = useClusterText()('ghost.replacedBy');
  const { width, height } = arrowLabelSize(text);
  return <ArrowLabel box={{ x: middle.x - width / 2, y: middle.y - height / 2, width, height }}>{text}</ArrowLabel>;
}

interface WaysProps {
  readonly paths: Paths;
  readonly wires: readonly Wire[];
  readonly way: RequestWay | undefined;
  readonly replacements: readonly Replacement[];
}

/** The lines between the parts, with what travels on them and what is written there. */
function Ways({ paths, wires, way, replacements }: WaysProps): React.JSX.Element {
  const { width, height, gutter } = useDrawing().layout;
  const [replacement] = replacements;

  return (
    <>
      <svg className={styles['lines']} width={width} height={height} aria-hidden>
        <WireLines wires={wires} />
        {replacements.map(({ id, path }) => (
          <Arrow key={id} path={path} data-testid="cluster-replacement" />
        ))}
        {way && <RequestLine request={way.request} path={way.path} start={way.start} />}
      </svg>
      <div className={styles['dots']}>
        <TrafficDots paths={paths} />
      </div>
      {way && <RequestEnd key={way.request.id} request={way.request} path={way.path} end={way.end} />}
      {way && <RequestNote request={way.request} area={{ ...gutter, y: gutter.y + NOTE_TOP_PX }} fromX={way.start.x} toX={way.end.x} />}
      {replacement && <ReplacedBy middle={replacement.label} />}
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
  const { paths, wires, way, replacements, drawing } = useMemo(() => {
    const found = new Paths(scene, layout);
    const ofRequest = requestWay(scene, layout, found);
    const isCurrent = ofRequest !== undefined && !ofRequest.request.isOutdated;
    // The gutter has room for one note, and the later event gets it.
    const arrows = isCurrent ? [] : replacementsOf(scene, layout, found);
    return {
      paths: found,
      wires: [...wiresOf(scene, layout, found), ...trafficWires(scene, found)],
      way: arrows.length > 0 ? undefined : ofRequest,
      replacements: arrows,
      drawing: { scene, layout, showsCauses, controls, lastBoxes, passed: isCurrent ? ofRequest.stops : [] },
    };
  }, [scene, layout, showsCauses, controls, lastBoxes]);

  const { width, height, folded, arriving, shelves } = layout;
  const hasTiles = scene.opened !== undefined || arriving.length > 0 || scene.machines.some(({ tiles }) => tiles.length > 0);
  const isEmpty = !hasTiles && scene.workloads.length === 0;
  return (
    <DrawingContext value={drawing}>
      <div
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
        <Ways paths={paths} wires={wires} way={way} replacements={replacements} />
      </div>
    </DrawingContext>
  );
}
