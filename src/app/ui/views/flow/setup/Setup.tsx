// Bare machines in the Flow view: their settings, and the places of the components that do not run yet.
import { useTranslation } from 'react-i18next';
import type { CaptionCode } from '#protocol/index.ts';
import type { MachineSummary } from '#protocol/setup.ts';
import { useShown } from '#app/state/shown.ts';
import { Tooltip } from '#app/ui/kit/Tooltip.tsx';
import { Note, ObjectCard } from '#app/ui/diagram/Card.tsx';
import { ActorIcon } from '#app/ui/diagram/icons.tsx';
import { runInTerminal } from '#app/ui/diagram/NodeControls.tsx';
import type { StatusProps } from './machines.ts';
import styles from './Setup.module.css';
import './texts.ts';

export function MissingCard({ actor }: { readonly actor: string }): React.JSX.Element {
  const { t } = useTranslation(['setup', 'stage']);
  const isInitialized = useShown(({ model }) => Boolean(model.facts.setup?.controlPlane));
  return (
    <ObjectCard
      isAbsent
      size="line"
      icon={<ActorIcon actor={actor} state="absent" />}
      name={t(`stage:name.${actor}`, actor)}
      className={styles['missing']}
      data-testid={`missing-${actor}`}
    >
      <Note>{t(isInitialized ? 'notRunning' : 'startsWith')}</Note>
    </ObjectCard>
  );
}

export function ZoneTitle({ zone }: { readonly zone: 'controlPlane' | 'workers' }): React.JSX.Element {
  const { t } = useTranslation('setup');
  const node = useShown(({ model }) => model.facts.setup?.controlPlane);
  if (zone === 'workers') return <>{t('machines')}</>;
  return <span className={styles['zoneTitle']}>{node ? t('controlPlaneOn', { node }) : t('noControlPlane')}</span>;
}

const COMMANDS = { firewall: 'firewall-cmd --list-all', selinux: 'sestatus', swap: 'free -h' } as const;

/** The captions that blame each setting. */
const BLAMED: Readonly<Record<keyof typeof COMMANDS, readonly CaptionCode[]>> = {
  firewall: ['setup_joinRejected', 'setup_stuckPort'],
  selinux: ['setup_selinuxDenied', 'setup_stuckSelinux'],
  swap: ['setup_kubeletSwap', 'setup_stuckSwap', 'setup_stuckInitSwap'],
};

interface SettingProps {
  readonly machine: MachineSummary;
  readonly setting: keyof typeof COMMANDS;
  readonly state: 'on' | 'open' | 'off';
  readonly label: string;
}

function Setting({ machine: { name, ports, selinux, revertsOnBoot }, setting, state, label }: SettingProps): React.JSX.Element {
  const { t } = useTranslation('setup');
  const reverts = revertsOnBoot.includes(setting);
  const caption = useShown(({ frame }) => frame?.caption);
  const isBlamed = caption && BLAMED[setting].includes(caption.code) && (caption.params['target'] ?? caption.params['node']) === name;
  const about = [
    t(`about.${setting}`, { mode: selinux }),
    setting === 'firewall' && state !== 'off' && ports.length > 0 && t('about.ports', { ports: ports.join(', ') }),
    reverts && t('about.reverts'),
    t('about.click'),
  ];
  return (
    <Tooltip text={about.filter(Boolean).join(' ')}>
      <button
        type="button"
        className={styles['setting']}
        data-state={state}
        data-tone={isBlamed ? 'bad' : state === 'on' ? 'warn' : 'soft'}
        data-blamed={isBlamed || undefined}
        data-reverts={reverts || undefined}
        data-testid={`${setting}-${name}`}
        onClick={() => runInTerminal(`ssh ${name} ${COMMANDS[setting]}`)}
      >
        {label}
      </button>
    </Tooltip>
  );
}

const NOTE_HEIGHT = 18;

/** The row of settings at the bottom of a machine's tile, and the reason why the machine is not a Ready node. */
export function MachineStatus({ machine, isNode, freeHeight }: StatusProps): React.JSX.Element {
  const { t } = useTranslation('setup');
  const { name, firewall, failsOnSwap, hasNetworkPlugin } = machine;
  const selinux = machine.selinux === 'enforcing' ? 'on' : 'off';
  const swap = machine.isSwapOn ? 'on' : 'off';
  const problem = failsOnSwap ? t('swapStopsKubelet') : isNode && !hasNetworkPlugin && t('noNetworkPlugin');
  return (
    <div className={styles['status']}>
      {problem && freeHeight >= NOTE_HEIGHT && <p className={styles['problem']}>{problem}</p>}
      <div className={styles['settings']} role="group" aria-label={t('settings', { node: name })}>
        <Setting machine={machine} setting="firewall" state={firewall} label={t(`firewall.${firewall}`)} />
        <Setting machine={machine} setting="selinux" state={selinux} label={t(`selinux.${selinux}`)} />
        <Setting machine={machine} setting="swap" state={swap} label={t(`swap.${swap}`)} />
      </div>
    </div>
  );
}
