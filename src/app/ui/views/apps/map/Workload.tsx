// A workload's card in the map: its Services on top, then its pods, disks and attachments, and its calls at the bottom.
import { use } from 'react';
import { useTranslation } from 'react-i18next';
import type { Finding } from '#protocol/diagnosis.ts';
import type { AppObject } from '#protocol/index.ts';
import { useSelection } from '#app/state/selection.ts';
import { useWorld } from '#app/state/store.ts';
import type { WorkloadCard } from '#app/scenes/apps/map/cards.ts';
import type { MapEdge } from '#app/scenes/apps/map/edge.ts';
import { isProblem } from '#app/scenes/apps/map/map.ts';
import { useViewRules } from '#app/ui/actions/useViewRules.ts';
import { Note } from '#app/ui/diagram/Card.tsx';
import { PictureReason } from '#app/ui/diagram/findings/PictureReason.tsx';
import { CallSourcesLine } from '../call-sources/CallSourcesLine.tsx';
import { BaseCard } from '../Cards.tsx';
import { ActionMenu, Control, Controls } from '../Controls.tsx';
import { useFormat } from '../texts.ts';
import { SendVisitors } from '../traffic/VisitorsCard.tsx';
import { CardName } from './CardName.tsx';
import { CardIdsContext, MapContext } from './context.ts';
import { DataLines } from './DataLine.tsx';
import { Handles } from './Handles.tsx';
import styles from './Map.module.css';
import { Outlets } from './Outlets.tsx';
import { PodLine } from './PodLine.tsx';

/** Of several problems, prefers that of a failed pod, whose status the card shows. */
function useProblem(key: string): Finding | undefined {
  const problems = use(MapContext).findings.filter((finding) => isProblem(finding) && finding.subject.key === key);
  const ofFailedPod = useWorld(({ model }) =>
    problems.find(({ pods }) => pods.some((pod) => model.pods.get(pod.slice('pods/'.length))?.phase === 'Failed')),
  );
  return ofFailedPod ?? problems[0];
}

/** Explains an object's problem, unless its card already has a text for it. */
function Reason({ object, finding }: { readonly object: AppObject; readonly finding: Finding | undefined }): React.ReactNode {
  const { t } = useTranslation('findings');
  // A message that is quoted from Kubernetes is too long for an overview, which shows this in its place.
  if (object.problem?.code === 'text')
    return (
      <Note tone="bad" className={styles['brief']}>
        {t('mark')}
      </Note>
    );

  return (
    finding &&
    !object.problem && (
      <Note tone={finding.isLackOfCluster ? 'warn' : 'bad'} className={styles['problem']}>
        <PictureReason finding={finding} />
      </Note>
    )
  );
}

interface ServiceProps {
  readonly object: AppObject;
  readonly children: React.ReactNode;
}

function ServiceTab({ object, children }: ServiceProps): React.JSX.Element {
  const problem = useProblem(object.key);
  const ports = object.address?.ports;
  const name = (
    <>
      <CardName object={object} />
      {ports && <span className={styles['ports']}>:{ports}</span>}
    </>
  );
  return (
    <BaseCard object={object} size="line" name={name} className={styles['service']}>
      <Handles type="target" of={object.key} />
      <Reason object={object} finding={problem} />
      {children}
    </BaseCard>
  );
}

/** Beside a real way in, the button on an inner Service would look like a second one. That Service still has it in its menu. */
function VisitorsButton({ service, isOptional }: { readonly service: AppObject; readonly isOptional: boolean }): React.ReactNode {
  const { hasWayIn } = use(MapContext);
  const opensOnTiers = useViewRules((rules) => rules.opensOnTiers);
  const isInner = opensOnTiers && hasWayIn && service.address?.entrance === undefined;
  if (!service.acceptsVisitors || isInner) return undefined;

  return (
    <div className={styles['controls']} data-optional={isOptional || undefined}>
      <SendVisitors object={service} />
    </div>
  );
}

/** An attachment that several workloads share has its test id on only one of their cards. */
function Attachment({ object, cardId }: { readonly object: AppObject; readonly cardId: string }): React.JSX.Element {
  const format = useFormat();
  const isOwn = use(CardIdsContext).get(object.key) === cardId;
  return (
    <BaseCard
      object={object}
      size="line"
      kind={object.autoscaler ? 'HPA' : object.role !== 'policy' && object.kind}
      extra={object.autoscaler && object.facts.slice(0, 1).map(format)}
      controls={undefined}
      {...(!isOwn && { 'data-testid': undefined })}
    />
  );
}

function Attachments({ card: { id, attachments } }: { readonly card: WorkloadCard }): React.ReactNode {
  if (attachments.length === 0) return undefined;
  return (
    <div className={styles['attachments']}>
      {attachments.map((object) => (
        <Attachment key={object.key} object={object} cardId={id} />
      ))}
    </div>
  );
}

interface WorkloadProps {
  readonly card: WorkloadCard;
  readonly edges: readonly MapEdge[];
  readonly isCalled: boolean;
  readonly callFindings: readonly string[];
}

export function Workload({ card, edges, isCalled, callFindings }: WorkloadProps): React.JSX.Element {
  const { t } = useTranslation(['apps', 'stage']);
  const { open } = use(MapContext);
  const { id, root, services, folded } = card;
  const { kind, name, controller, isReadOnly } = root;

  const isNow = useWorld(({ story }) => folded.some((key) => story?.focus.includes(key)));
  const isStandIn = useWorld(({ model }) => card.pods.some((pod) => model.pods.get(`${pod.namespace}/${pod.name}`)?.standIn));
  const problem = useProblem(id);
  const isAboutCall = problem !== undefined && callFindings.includes(problem.id);
  const images = controller?.containers?.map(({ image }) => image.split('/').at(-1)).join(', ');

  // The calls matter most on the card of a tier, so it has its controls only while it is selected. A cursor in the editor resizes no card.
  const isChosen = useSelection(({ selection, fromEditor }) => !fromEditor && selection?.type === 'object' && selection.key === root.key);
  const isTier = isCalled || root.store !== undefined || edges.length > 0;
  const hasControls = (isChosen || !isTier) && !isReadOnly && controller?.containers !== undefined;

  const controls = (
    <>
      <Control look="quiet" icon="fit" label={t('map.open', { kind, name })} testId="map-open" onClick={() => open(id)} />
      <ActionMenu object={root} />
    </>
  );

  return (
    <>
      {services.map((service) => (
        <ServiceTab key={service.key} object={service}>
          {!isCalled && !root.store && <VisitorsButton service={service} isOptional={edges.length === 0} />}
        </ServiceTab>
      ))}
      <BaseCard
        object={root}
        size="line"
        kind={undefined}
        name={<CardName object={root} />}
        workload={root.workload}
        className={styles['workload']}
        controls={controls}
        highlight={isNow ? 'now' : undefined}
        data-faulty={problem && !problem.isLackOfCluster ? '' : undefined}
        {...(root.role === 'pod' && { 'data-testid': undefined })}
      >
        <Note className={styles['image']} title={images}>
          {[isStandIn && t('stage:pod.standIn'), kind !== 'Deployment' && kind, images].filter(Boolean).join(' · ')}
        </Note>
        <PodLine card={card} />
        {!isAboutCall && <Reason object={root} finding={problem} />}
        <DataLines card={card} />
        <Attachments card={card} />
        {hasControls && (
          <div className={styles['controls']} data-optional={!isChosen || undefined} data-chosen={isChosen || undefined}>
            <Controls object={root} />
          </div>
        )}
        <CallSourcesLine workloadKey={id} name={name} />
        <Outlets edges={edges} />
      </BaseCard>
    </>
  );
}
