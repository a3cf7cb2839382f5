import { useTranslation } from 'react-i18next';
import type { ApiObject } from '#sim/api/meta.ts';
import type { ObjectAnswer, PodSummary } from '#protocol/index.ts';
import { useWorld } from '#app/state/store.ts';
import { PhaseGlyph } from '../../kit/PhaseGlyph.tsx';
import { formatVirtualSecond } from '../../kit/virtualTime.ts';
import { KillContainer, NodeFaults } from './FaultActions.tsx';
import { Images, StandInNote, UnsimulatedNote } from './Images.tsx';
import { ObjectLink, Section } from '../../diagram/explanation/links.tsx';
import { type OpenLog, Problems } from './Problems.tsx';
import { TunnelNote } from './TunnelNote.tsx';
import { useAnswer } from '../../actions/useAnswer.ts';
import styles from '../../diagram/explanation/Details.module.css';
import { isWatching } from '#app/state/watch.ts';
import { useObjectDiagnosis } from '../../actions/findings.ts';

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
}
type Amounts = Readonly<Record<string, string>>;
interface ContainerStatus {
  readonly name: string;
  readonly image?: string;
  readonly ready?: boolean;
  readonly restartCount?: number;
  readonly resources?: { readonly requests?: Amounts; readonly limits?: Amounts };
  readonly state?: Readonly<Record<string, { readonly reason?: string; readonly message?: string; readonly exitCode?: number }>>;
}
interface Status {
  readonly conditions?: readonly Condition[];
  readonly podIP?: string;
  readonly hostIP?: string;
  readonly containerStatuses?: readonly ContainerStatus[];
  readonly initContainerStatuses?: readonly ContainerStatus[];
  readonly ephemeralContainerStatuses?: readonly ContainerStatus[];
}

interface ObjectOverviewProps {
  readonly objectKey: string;
  readonly onOpenLog: OpenLog | undefined;
}

/** Shows an object's problems first, then its state, conditions, owners and dependents. */
export function ObjectOverview({ objectKey, onOpenLog }: ObjectOverviewProps): React.JSX.Element {
  const { t } = useTranslation('inspector');
  const answer = useAnswer({ type: 'object', key: objectKey });
  const diagnosis = useObjectDiagnosis(objectKey);
  if (!answer || !diagnosis) return <p className={styles['quiet']}>{t('loading')}</p>;
  if (!answer.object) return <p className={styles['quiet']}>{t(isWatching ? 'notInCluster' : 'gone')}</p>;
  const status = statusOf(answer.object);
  return (
    <>
      <Problems objectKey={objectKey} findings={diagnosis.findings} onOpenLog={onOpenLog} />
      <StandInNote images={diagnosis.images} />
      <UnsimulatedNote items={diagnosis.unsimulated} />
      <TunnelNote object={answer.object} />
      {objectKey.startsWith('nodes//') && <NodeFaults node={objectKey.slice('nodes//'.length)} />}
      <Facts objectKey={objectKey} object={answer.object} cells={answer.cells} status={status} />
      <Images images={diagnosis.images} />
      {status.conditions && <Conditions conditions={status.conditions} />}
      {status.containerStatuses && (
        <Containers
          pod={answer.object.metadata}
          statuses={[...(status.initContainerStatuses ?? []), ...status.containerStatuses, ...(status.ephemeralContainerStatuses ?? [])]}
        />
      )}
      {objectKey.startsWith('nodes//') && <NodePods node={objectKey.slice('nodes//'.length)} />}
      {answer.owners.length > 0 && (
        <Section title={t('owners')}>
          <ol className={styles['chain']}>
            {answer.owners.map((owner) => (
              <li key={owner.key}>
                <ObjectLink objectKey={owner.key}>
                  {owner.kind} {owner.name}
                </ObjectLink>
              </li>
            ))}
          </ol>
        </Section>
      )}
      {answer.dependents.length > 0 && (
        <Section title={t('dependents', { count: answer.dependents.length })}>
          <ul className={styles['plain']}>
            {answer.dependents.slice(0, 50).map((each) => (
              <li key={each.key}>
                <ObjectLink objectKey={each.key}>
                  {each.kind} {each.name}
                </ObjectLink>
              </li>
            ))}
          </ul>
        </Section>
      )}
    </>
  );
}

/** Lists a node's pods, as `kubectl describe node` does. They are not its dependents, because a node does not own them. */
function NodePods({ node }: { readonly node: string }): React.JSX.Element | null {
  const { t } = useTranslation('stage');
  const pods = useWorld((state) => state.model.podsByNode.get(node));
  if (!pods || pods.length === 0) return null;
  return (
    <Section title={t('node.pods', { node, count: pods.length })}>
      <ul className={styles['plain']}>
        {pods.map((pod) => (
          <li key={pod.key} className={styles['phase']}>
            <PhaseGlyph phase={pod.phase} />
            <ObjectLink objectKey={`pods/${pod.key}`}>{pod.name}</ObjectLink>
          </li>
        ))}
      </ul>
    </Section>
  );
}

function statusOf(object: ApiObject): Status {
  return (object as ApiObject & { readonly status?: Status }).status ?? {};
}

function Facts({
  objectKey,
  object,
  cells,
  status,
}: {
  readonly objectKey: string;
  readonly object: ApiObject;
  readonly cells: ObjectAnswer['cells'];
  readonly status: Status;
}): React.JSX.Element {
  const { t } = useTranslation('inspector');
  const { t: tp } = useTranslation('phases');
  const pod = useWorld((state) => state.model.pods.get(objectKey.replace(/^pods\//, '')));
  const { metadata } = object;
  const rows: readonly (readonly [string, React.ReactNode])[] = [
    ...(pod
      ? [
          [
            t('fact.status'),
            <span key="s" className={styles['phase']}>
              <PhaseGlyph phase={pod.phase} decorative />
              {statusText(pod, tp(pod.phase))}
            </span>,
          ] as const,
        ]
      : []),
    // A pod's status is already shown above, translated.
    ...cells.filter(({ name }) => pod === undefined || name !== 'Status').map(({ name, value }) => [name, value] as const),
    ...(pod?.node
      ? [
          [
            t('fact.node'),
            <ObjectLink key="n" objectKey={`nodes//${pod.node}`}>
              {pod.node}
            </ObjectLink>,
          ] as const,
        ]
      : []),
    ...(status.podIP ? [[t('fact.ip'), status.podIP] as const] : []),
    [t('fact.revision'), metadata.resourceVersion ?? ''],
    ...(metadata.generation === undefined ? [] : [[t('fact.generation'), String(metadata.generation)] as const]),
    [t('fact.created'), <Moment key="c" at={metadata.creationTimestamp ?? ''} />],
    ...(metadata.deletionTimestamp ? [[t('fact.deleted'), <Moment key="d" at={metadata.deletionTimestamp} />] as const] : []),
    ...(metadata.labels ? [[t('fact.labels'), <Labels key="l" labels={metadata.labels} />] as const] : []),
  ];
  return (
    <dl className={styles['facts']}>
      {rows.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

/** Shows a timestamp on the page's clock, with the original as a tooltip. */
function Moment({ at }: { readonly at: string }): React.JSX.Element {
  const epochUs = useWorld((state) => state.model.epochUs);
  return (
    <time dateTime={at} title={at}>
      {formatVirtualSecond(Date.parse(at) * 1000 - epochUs)}
    </time>
  );
}

/** Lists one label per line. A value that does not fit wraps as a whole. */
function Labels({ labels }: { readonly labels: Readonly<Record<string, string>> }): React.JSX.Element {
  return (
    <ul className={styles['labels']}>
      {Object.entries(labels).map(([name, value]) => (
        <li key={name}>
          <span>{name}=</span>
          <span>{value}</span>
        </li>
      ))}
    </ul>
  );
}

/** Uses kubectl's status for a failing pod, whose API phase may still be Pending or Running. */
function statusText({ phase, status }: PodSummary, name: string): string {
  if (status === phase) return name;
  return phase === 'Failed' ? status : `${name} · ${status}`;
}

function Conditions({ conditions }: { readonly conditions: readonly Condition[] }): React.JSX.Element {
  const { t } = useTranslation('inspector');
  return (
    <Section title={t('conditions')}>
      <ul className={styles['conditions']}>
        {conditions.map((each) => (
          <li key={each.type} data-status={each.status}>
            <span className={styles['conditionType']}>{each.type}</span>
            <span className={styles['conditionStatus']}>{each.status}</span>
            {(each.reason ?? each.message) && <p>{[each.reason, each.message].filter(Boolean).join(': ')}</p>}
          </li>
        ))}
      </ul>
    </Section>
  );
}

const amountsText = (amounts: Amounts): string =>
  Object.entries(amounts)
    .map(([name, amount]) => `${name} ${amount}`)
    .join(', ');

function Containers({
  pod,
  statuses,
}: {
  readonly pod: ApiObject['metadata'];
  readonly statuses: readonly ContainerStatus[];
}): React.JSX.Element {
  const { t } = useTranslation('inspector');
  return (
    <Section title={t('containers')}>
      <ul className={styles['conditions']}>
        {statuses.map((each) => {
          const [state = '', detail] = Object.entries(each.state ?? {})[0] ?? [];
          return (
            <li key={each.name} data-status={each.ready ? 'True' : 'False'}>
              <span className={styles['conditionType']}>{each.name}</span>
              <span className={styles['conditionStatus']}>
                {detail?.reason ?? state}
                {detail?.exitCode === undefined ? '' : ` (${detail.exitCode})`}
              </span>
              {detail?.message && <p>{detail.message}</p>}
              <p>
                {each.image}
                {each.restartCount ? ` · ${t('restarts', { count: each.restartCount })}` : ''}
              </p>
              {(['requests', 'limits'] as const).map(
                (part) => each.resources?.[part] && <p key={part}>{t(part, { amounts: amountsText(each.resources[part]) })}</p>,
              )}
              {state === 'running' && <KillContainer namespace={pod.namespace ?? ''} pod={pod.name ?? ''} container={each.name} />}
            </li>
          );
        })}
      </ul>
    </Section>
  );
}
