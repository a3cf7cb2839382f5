import type { NodeProps } from '@xyflow/react';
import type { ComponentType } from 'react';
import { useTranslation } from 'react-i18next';
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import { isSystemNamespace } from '#lib/kubernetes/workload.ts';
import { API_EXPLORER } from '#protocol/explorers.ts';
import type { ObjectSummary, UserInput } from '#protocol/index.ts';
import { useShown } from '#app/state/shown.ts';
import type { WorldState } from '#app/state/store.ts';
import { identityOf } from '#app/state/identity.ts';
import type { Stored } from '#app/scenes/flow/stored.ts';
import { ApiServerCard } from './ApiServerCard.tsx';
import styles from './Card.module.css';
import { Card } from './Card.tsx';
import { EtcdCard } from './EtcdCard.tsx';
import { useFocus, useIsDetailed, useStored } from './focus.ts';
import { Part } from './Part.tsx';
import { SchedulerCard } from './SchedulerCard.tsx';
import type { CardData } from './flow-nodes.ts';
import { MissingCard } from './setup/lazy.ts';
import { ComponentIcon } from '../../diagram/icons.tsx';
import { Name } from '../../diagram/Name.tsx';

/** The kinds with a card of their own. Any other listed component is drawn as a chip. */
const CARDS: Readonly<Record<string, ComponentType<CardData>>> = {
  kubectl: ClientCard,
  'kube-apiserver': ApiServerCard,
  etcd: EtcdCard,
  'kube-controller-manager': ControllersCard,
  'kube-scheduler': SchedulerCard,
};

export function ComponentCard({ data }: NodeProps): React.JSX.Element {
  const props = data as CardData;
  const isMissing = useShown(({ model }) => model.facts.setup?.missing.includes(props.actor));
  if (isMissing) return <MissingCard actor={props.actor} />;
  const Drawn = CARDS[kindOf(props.actor)] ?? Chip;
  return <Drawn {...props} />;
}

const lastInputOf = ({ inputs, position }: WorldState['model']): UserInput | undefined =>
  inputs.findLast((given) => given.position <= position)?.input;

/** The user or, during a lesson's event, someone else, and the command that is waiting for its response. */
function ClientCard({ actor, scene }: CardData): React.JSX.Element {
  const { t } = useTranslation('stage');
  const command = useShown(({ model }) => {
    const running = model.outputs.findLast((output) => output.exitCode === undefined);
    const input = running && model.inputs[running.inputIndex]?.input;
    return input?.type === 'kubectl' ? [...(input.program ? [input.program] : []), ...input.args].join(' ') : '';
  });
  const isEvent = useShown(({ model }) => lastInputOf(model)?.event !== undefined);
  const otherClient = useShown(({ model }) => {
    const input = lastInputOf(model);
    if (input?.type === 'kubectl' && input.program === 'helm') return 'helm';
    return input?.type === 'request' && input.http.headers['user-agent'] === API_EXPLORER ? 'HTTP' : undefined;
  });
  const running = (
    <span className={styles['command']} title={`${command}\n${t('client.busy')}`}>
      {command.split(' ')[0]}
    </span>
  );
  const client = otherClient ?? t('client.title');
  const who = t(isEvent ? 'client.others' : 'purpose.kubectl');
  // The low variant has room for one word on each line.
  const [title, purpose] = scene.variant === 'low' ? [client, who] : [who, t('client.with', { client })];
  return (
    <Card
      actor={actor}
      title={title}
      icon={<ComponentIcon component="user" />}
      hint={t('client.hint')}
      purpose={command === '' ? purpose : running}
    />
  );
}

/** Picks the workload to report on: the one in focus, else one that is not at its desired size. */
function reconciledWorkload({ objects, pods }: Stored, focus: ReadonlySet<string>): ObjectSummary | undefined {
  const focused = new Set([...focus].map((key) => (objects.get(key) ?? pods.get(key.slice('pods/'.length)))?.workload));
  const workloads = [...objects.values()].filter(
    ({ replicas, owner, namespace }) => replicas && owner === '' && !isSystemNamespace(namespace),
  );
  return (
    workloads.find(({ workload }) => focused.has(workload)) ?? workloads.find(({ replicas }) => replicas?.desired !== replicas?.current)
  );
}

function ControllersCard({ actor }: CardData): React.JSX.Element {
  const { t } = useTranslation('stage');
  const count = useShown(({ model }) => model.facts.controllers.length);
  const isDetailed = useIsDetailed();
  return (
    <Card
      actor={actor}
      title={t('name.kube-controller-manager')}
      hint={`${t('controllers.hint')}\n${t('controllers.count', { count })}`}
      purpose={t('purpose.kube-controller-manager')}
    >
      {isDetailed ? <BusyControllers /> : <Reconciled />}
    </Card>
  );
}

/** The controllers know nothing of a user's change while it is stored, and until a watch has told them. */
function useIsUninformed(): boolean {
  const arrived = useFocus((state) => state.arrived);
  return useShown(({ frame, story }) => {
    const isTold = story?.waves[0]?.some(({ to, kind }) => kind === 'watch' && kindOf(to) === 'kube-controller-manager');
    return frame?.step.submission !== undefined || (isTold === true && arrived === 0);
  });
}

function Reconciled(): React.ReactNode {
  const { t } = useTranslation('stage');
  const focus = useFocus((state) => state.objects);
  const object = useShown(({ model }) => reconciledWorkload(model, focus));
  const pods = useStored((stored) => stored.pods);
  const arriving = useFocus(({ stored }) => stored?.arriving);
  const isUninformed = useIsUninformed();
  if (!object?.replicas || isUninformed) return null;

  // Count the pods directly, because the workload's status lags behind.
  const current = [...pods.values()].filter(
    (pod) => pod.workload === object.workload && pod.owner !== '' && pod.phase !== 'Terminating' && !arriving?.includes(`pods/${pod.key}`),
  ).length;
  const counts = t('controllers.replicas', { desired: object.replicas.desired, current });
  return (
    <p className={styles['status']} data-identity={identityOf(object.workload)} title={`${object.name}: ${counts}`}>
      <b>
        <Name name={object.name} />
      </b>{' '}
      <span>{counts}</span>
    </p>
  );
}

/** Names the first controller that has work, and lists all of them on hover. */
function BusyControllers(): React.JSX.Element {
  const { t } = useTranslation('stage');
  const controllers = useShown((state) => state.model.facts.controllers);
  const busy = controllers
    .filter(({ waiting, working }) => waiting > 0 || working.length > 0)
    .map(({ name, waiting, working }) => ({
      name: name.replace(/-controller$/, ''),
      work: working[0]?.split('/').at(-1) ?? t('controllers.waiting', { count: waiting }),
    }));
  const [first] = busy;
  if (!first) return <p className={styles['status']}>{t('controllers.idle')}</p>;
  return (
    <p className={styles['status']} title={busy.map(({ name, work }) => `${name}: ${work}`).join('\n')}>
      <b>{first.name}</b> {first.work}
      {busy.length > 1 && ` +${busy.length - 1}`}
    </p>
  );
}

const CHIP_TEXTS = {
  'csi-controller': 'storage',
  'metrics-server': 'metrics',
  dashboard: 'dashboard',
  'cloud-controller-manager': 'cloud',
  'load-balancer': 'balancer',
} as const;
const hasTexts = (kind: string): kind is keyof typeof CHIP_TEXTS => kind in CHIP_TEXTS;

/** Every cluster has this component, and most stories do not need it. */
export const MINOR_CHIP = 'csi-controller';

/** A component that has only a name. */
export function Chip({ actor }: { readonly actor: string }): React.JSX.Element {
  const { t } = useTranslation('stage');
  const kind = kindOf(actor);
  const [name, hint] = hasTexts(kind) ? [t(`${CHIP_TEXTS[kind]}.title`), t(`${CHIP_TEXTS[kind]}.hint`)] : [actor, actor];
  const isStopped = useShown(({ model }) => model.facts.parts.some((part) => part.id === actor && part.stopped));
  const isMinor = actor === MINOR_CHIP && !isStopped;
  return <Part actor={actor} name={name} title={hint} isMinor={isMinor} className="nopan" data-testid={`component-${actor}`} />;
}
