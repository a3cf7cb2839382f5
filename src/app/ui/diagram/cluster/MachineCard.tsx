// A machine with its tiles, its flags, the requests of its pods, and the plate that names it.
import type { ComponentProps, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { waitText } from '#app/scenes/board/words.ts';
import { type Flag, drawnResources, flagsOf } from '#app/scenes/cluster/footer.ts';
import { FLAG_ROW_PX, type PlacedMachine } from '#app/scenes/cluster/machine-layout.ts';
import type { Machine as SceneMachine } from '#app/scenes/cluster/machines.ts';
import type { ClusterText } from '#app/scenes/cluster/tile-words.ts';
import { detailsOf, podsOf } from '#app/scenes/cluster/tiles.ts';
import { shortTaint } from '#app/scenes/diagram/pods.ts';
import { textWidth } from '#app/scenes/diagram/text-width.ts';
import { inspectNode } from '../../actions/inspect.ts';
import { cx } from '../../kit/classNames.ts';
import { Machine } from '../Machine.tsx';
import { useObjectHighlight } from '../subject.ts';
import { boxStyle, useDrawing } from './context.ts';
import styles from './Machine.module.css';
import { OpenedPod } from './OpenedPod.tsx';
import { NeededBar, RequestBar } from './RequestBars.tsx';
import { useClusterText } from './texts.ts';
import { TileCard } from './TileCard.tsx';
import { Tools, useTools } from './Tools.tsx';

/** The room that a plate needs besides its name: for the light, for the buttons too, and for the time without power too. */
const PLATE_EXTRA_PX = { light: 34, buttons: 96, clock: 200 };
const BUTTON_MAX_PX = 26;

function clockText(us: number): string {
  const seconds = Math.floor(us / 1e6);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

function stateText({ state, type, offSinceUs }: SceneMachine, nowUs: number, t: ClusterText): string {
  if (state === 'gone') return t('machine.gone');
  if (state === 'off') return offSinceUs === undefined ? t('machine.off') : t('machine.offFor', { time: clockText(nowUs - offSinceUs) });
  return type === 'group' && state !== 'ready' ? t('machine.groupTroubled') : t(`stage:node.state.${state}`);
}

function Flags({ machine, width }: { readonly machine: SceneMachine; readonly width: number }): ReactNode {
  const t = useClusterText();
  const { scene, layout } = useDrawing();
  const flags = flagsOf(machine, scene, layout.hasStateOnPlate);

  const textOf = ({ type, text }: Flag): string => {
    const isNarrow = width < 150;
    if (type === 'state') return stateText(isNarrow ? { ...machine, offSinceUs: undefined } : machine, scene.nowUs, t);
    if (type === 'podRange' && !isNarrow) return t('machine.podRange', { range: text });
    if (type === 'stopped') return t('machine.stopped', { name: text });
    return type === 'taint' && !isNarrow ? t('machine.taint', { taint: shortTaint(text) }) : text;
  };
  return flags.slice(0, layout.flagRows).map((flag, index) => (
    <span
      key={flag.text}
      className={styles['flag']}
      style={{ height: FLAG_ROW_PX }}
      data-type={flag.type}
      title={(index === layout.flagRows - 1 ? flags.slice(index) : [flag]).map(textOf).join('\n')}
    >
      {index === layout.flagRows - 1 && flags.length > layout.flagRows && `+${flags.length - layout.flagRows} · `}
      {textOf(flag)}
    </span>
  ));
}

/** Returns what a machine's plate has room for. */
function usePlate({ machine, box }: PlacedMachine, name: string): Partial<ComponentProps<typeof Machine>> {
  const t = useClusterText();
  const { scene, layout, controls } = useDrawing();
  const { plate, plateFont: font } = layout.sizes;
  const tools = useTools();

  const nameWidth = textWidth(name, font);
  const hasLight = box.width >= nameWidth + PLATE_EXTRA_PX.light;
  const hasButtons = box.width >= nameWidth + PLATE_EXTRA_PX.buttons;
  const hasClock = box.width >= nameWidth + PLATE_EXTRA_PX.clock;
  const state = stateText(hasClock ? machine : { ...machine, offSinceUs: undefined }, scene.nowUs, t);
  const buttons = machine.type !== 'waiting' && controls?.machine(machine);
  const style = { height: plate, fontSize: font, '--small-control': `${Math.min(BUTTON_MAX_PX, plate)}px` } as React.CSSProperties;
  return {
    plateAttributes: { className: cx(styles['plate'], !hasLight && styles['narrow']), style, ...tools.handlers },
    hasLamp: hasLight,
    heading:
      machine.node || (buttons && !hasButtons) ? (
        <button type="button" className={styles['name']} title={machine.name} onClick={() => machine.node && inspectNode(machine.name)}>
          {name}
        </button>
      ) : (
        <b className={styles['name']}>{name}</b>
      ),
    note: layout.hasStateOnPlate && machine.state !== 'ready' && state,
    controls: hasButtons ? <span className={styles['buttons']}>{buttons}</span> : tools.isShown && <Tools>{buttons}</Tools>,
  };
}

/** The place of the pods for which there is no node, with what the first of them waits for. */
function Waiting({ placed: { machine, box, tiles } }: { readonly placed: PlacedMachine }): React.JSX.Element {
  const t = useClusterText();
  const { t: boardText } = useTranslation('board');
  const { scene, layout, showsCauses } = useDrawing();
  const first = machine.tiles.find((tile) => tile.look !== 'ghost');
  const [pod] = first ? podsOf(first) : [];
  const wait = first && detailsOf(first)?.queued;

  const isUntried = wait?.type === 'untried' && scene.layers.has('control-plane');
  const reason = isUntried ? t('machine.waitsForScheduler') : pod && wait && waitText({ ...pod, wait }, boardText);
  const [resource] = drawnResources(scene);
  return (
    <div className={styles['waiting']} style={boxStyle(box)} role="group" aria-label={t('machine.waiting')} data-testid="cluster-waiting">
      {tiles.map((tile) => (
        <TileCard key={tile.tile.id} placed={tile} origin={box} />
      ))}
      <div className={styles['footer']} style={{ maxHeight: layout.waitingFooter }}>
        {resource && pod && layout.waitingFooter >= 70 && <NeededBar pod={pod} resource={resource} />}
        <p className={styles['reason']} title={showsCauses ? reason : undefined} data-lines={layout.waitingFooter < 56 || resource ? 2 : 3}>
          <b>{t('machine.waiting')}</b>
          {showsCauses && reason && `: ${reason}`}
        </p>
      </div>
    </div>
  );
}

interface MachineCardProps {
  readonly placed: PlacedMachine;
  /** Its name, shortened to the width of its plate. */
  readonly label: string;
}

export function MachineCard({ placed, label }: MachineCardProps): React.JSX.Element {
  const t = useClusterText();
  const { scene, layout } = useDrawing();
  const { machine, box, tiles, inside } = placed;
  const highlight = useObjectHighlight(machine.node ? machine.id : undefined);

  const isWide = box.width >= 150;
  const groupName = isWide ? t('machine.group', { count: machine.members.length }) : `+${machine.members.length}`;
  const name = machine.type === 'group' ? groupName : label || t('machine.controlPlane');
  const plate = usePlate(placed, name);
  if (machine.type === 'waiting') return <Waiting placed={placed} />;

  return (
    <Machine
      {...plate}
      name={name}
      state={machine.state === 'gone' ? 'off' : machine.state}
      highlight={highlight}
      className={styles['machine']}
      style={{ ...boxStyle(box), '--radius': `${Math.min(16, Math.round(layout.sizes.plate / 2.6))}px` } as React.CSSProperties}
      aria-label={`${machine.name || name}, ${stateText(machine, scene.nowUs, t)}`}
      data-testid={machine.type === 'node' ? 'cluster-machine' : machine.type === 'group' ? 'cluster-group' : 'cluster-control-plane'}
      data-name={machine.name}
      data-type={machine.type}
    >
      {tiles.map((tile) => (
        <TileCard key={tile.tile.id} placed={tile} origin={box} />
      ))}
      {inside && scene.opened && <OpenedPod tile={scene.opened} style={boxStyle(inside, box)} />}
      <div className={styles['footer']} style={{ bottom: layout.sizes.plate }}>
        <Flags machine={machine} width={box.width} />
        {drawnResources(scene).map((resource) => (
          <RequestBar key={resource} machine={machine} resource={resource} width={box.width} />
        ))}
      </div>
    </Machine>
  );
}
