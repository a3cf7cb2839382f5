// Pods, and the walls that NetworkPolicies put around them.
import { createContext, use } from 'react';
import { useTranslation } from 'react-i18next';
import type { MapPolicy, NetworkMap, Opening, ServiceVariables } from '#protocol/index.ts';
import { useWorld } from '#app/state/store.ts';
import { type PodSize, drawnMembers, podSizeOf } from '#app/scenes/network/density.ts';
import type { Mark } from '#app/scenes/network/overview-links.ts';
import { type Enclosure, gateAnchor } from '#app/scenes/network/overview.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { type CardProps, Note, ObjectCard, Row } from '../../diagram/Card.tsx';
import { NamedPod } from '../../diagram/NamedPod.tsx';
import { highlightAttributes } from '../../diagram/subject.ts';
import { PodName } from '../../diagram/Name.tsx';
import styles from './Overview.module.css';

interface Traffic {
  readonly marks: ReadonlyMap<string, Mark>;
  /** The number of requests that each pod got. */
  readonly tally: ReadonlyMap<string, number>;
  readonly enforcesPolicy: boolean;
  readonly visitors: NetworkMap['visitors'];
}

export const TrafficContext = createContext<Traffic>({ marks: new Map(), tally: new Map(), enforcesPolicy: true, visitors: [] });

/** Returns the props that light up what a request passed. Only the place where it ended is the subject, which stays in sight. */
export function markOf(marks: Traffic['marks'], anchor: string): Pick<CardProps, 'anchor' | 'highlight'> {
  const highlight = marks.get(anchor);
  return { anchor, highlight, ...(highlight && [...marks.keys()].at(-1) !== anchor && { 'data-subject': undefined }) };
}

interface PodProps extends CardProps {
  /** A pod's `namespace/name`, or an address. */
  readonly id: string;
  readonly size?: PodSize;
  readonly detail?: React.ReactNode;
}

/** Draws a pod, what is left of one that is gone, or an address that is no pod. */
export function Pod({ id, size = 'card', detail, ...rest }: PodProps): React.JSX.Element {
  const { t } = useTranslation('network');
  const pod = useWorld(({ model }) => model.pods.get(id));
  const name = id.replace(/.*\//, '');
  if (pod)
    return (
      <NamedPod
        {...rest}
        pod={pod}
        hasBadge={false}
        size={size}
        detail={detail ?? `${pod.ip} · ${pod.node}`}
        data-testid={`network-pod-${name}`}
      />
    );
  return (
    <ObjectCard
      {...rest}
      size="line"
      name={<PodName name={name} />}
      title={name}
      isAbsent={name !== id}
      data-testid={`network-pod-${name}`}
    >
      {size === 'card' && <Note>{t(name === id ? 'overview.external' : 'gone')}</Note>}
    </ObjectCard>
  );
}

function Variables({ environment }: { readonly environment: readonly ServiceVariables[] }): React.JSX.Element {
  const { t } = useTranslation('network');
  const missing = environment.filter(({ variables }) => variables.length === 0);
  return (
    <div className={styles['variables']} data-testid="network-variables">
      {environment
        .flatMap(({ variables }) => variables)
        .map(({ name, value }) => (
          <Row key={name}>
            <code>{name}</code> <b>{value}</b>
          </Row>
        ))}
      {missing.map(({ service }) => (
        <Row key={service} tone="warn">
          {t('overview.noVariables', { service })}
        </Row>
      ))}
    </div>
  );
}

interface GroupProps {
  readonly enclosure: Enclosure;
  readonly size: PodSize;
  /** Shows each pod's labels instead of its address. */
  readonly hasLabels?: boolean;
}

export function PodGroup({ enclosure, size: wanted, hasLabels }: GroupProps): React.JSX.Element {
  const { t } = useTranslation('network');
  const { marks, tally, enforcesPolicy } = use(TrafficContext);
  const { anchor, policies, members } = enclosure;
  const size = podSizeOf(enclosure, wanted);
  const drawn = drawnMembers(enclosure, (member) => marks.has(member.anchor));
  const hidesCauses = useViewRules((rules) => rules.hidesCauses);
  const portsText = (ports: readonly string[]): string | undefined =>
    ports.length > 0 && !hidesCauses ? t('overview.listens', { ports: ports.join(', ') }) : undefined;
  const asideOf = (id: string): React.ReactNode => {
    if (tally.has(id)) return size !== 'dot' && <Note tone="now">×{tally.get(id)}</Note>;
    const [namespace] = id.split('/');
    // The pods behind a Service have their namespace on its card.
    return hasLabels && size !== 'dot' && namespace !== 'default' ? (
      <span className={styles['namespace']} title={`namespace: ${namespace}`}>
        ns: {namespace}
      </span>
    ) : undefined;
  };
  const pods = (
    <div className={styles['pods']} data-size={size} data-anchor={policies.length > 0 ? undefined : anchor}>
      {drawn.map(({ id, anchor: own, labels, ports, environment }) => (
        <Pod
          key={id}
          id={id}
          size={size === 'dot' && environment.length > 0 ? 'line' : size}
          {...markOf(marks, own)}
          detail={hasLabels && labels.length > 0 ? labels.map((label) => <div key={label}>{label}</div>) : portsText(ports)}
          aside={asideOf(id)}
        >
          {environment.length > 0 && <Variables environment={environment} />}
        </Pod>
      ))}
      {drawn.length < members.length && <Note>{t('morePods', { count: members.length - drawn.length })}</Note>}
      {members.length === 0 && (
        <Note tone="warn">{t(policies[0]?.selector ? 'wall.noPod' : 'wall.noPods', { selector: policies[0]?.selector ?? '' })}</Note>
      )}
    </div>
  );
  if (policies.length === 0) return pods;
  return (
    <div
      className={styles['wall']}
      data-anchor={anchor}
      data-ignored={!enforcesPolicy || undefined}
      data-testid="network-wall"
      {...highlightAttributes(marks.get(anchor))}
    >
      <div className={styles['policies']}>
        <Note>NetworkPolicy</Note>
        {policies.map(({ key, name }) => (
          <ObjectCard key={key} objectKey={key} size="line" name={name} />
        ))}
      </div>
      {pods}
      <Openings enclosure={enclosure} direction="ingress" />
      <Openings enclosure={enclosure} direction="egress" />
      {!enforcesPolicy && <Note tone="warn">{t('wall.ignored')}</Note>}
    </div>
  );
}

/** Policies only add up, so a wall is closed in a direction only if none of them has a rule for it. */
function Openings({ enclosure, direction }: { readonly enclosure: Enclosure; readonly direction: 'ingress' | 'egress' }): React.ReactNode {
  const { t } = useTranslation('network');
  const { marks } = use(TrafficContext);
  const restricting = enclosure.policies.filter((policy) => policy[direction]);
  const peerText = ({ pods: selector, namespaces, cidr, except }: Opening['peers'][number]): string => {
    if (cidr) return except?.length ? t('wall.except', { cidr, except: except.join(', ') }) : cidr;
    const pods = selector || t('wall.allPods');
    return namespaces === undefined ? pods : t(namespaces ? 'wall.inNamespaces' : 'wall.inAllNamespaces', { pods, namespaces });
  };
  const gatesOf = (policy: MapPolicy): readonly React.JSX.Element[] =>
    (policy[direction] ?? []).map((opening, index) => {
      const who = opening.peers.map(peerText).join(t('wall.or')) || t('wall.anyone');
      const peers = opening.ports.length > 0 ? t('wall.ports', { peers: who, ports: opening.ports.join(' ') }) : who;
      const anchor = direction === 'ingress' && index === 0 ? gateAnchor(enclosure, policy) : '';
      return (
        <Row
          key={`${policy.key} ${index}`}
          {...markOf(marks, anchor)}
          tone="good"
          className={styles['gate']}
          data-direction={direction}
          data-testid="network-opening"
        >
          {t(`wall.${direction}`, { peers })}
        </Row>
      );
    });
  const gates = restricting.flatMap(gatesOf);
  return gates.length > 0 ? gates : restricting.length > 0 && <Note tone="bad">{t(`wall.closed.${direction}`)}</Note>;
}
