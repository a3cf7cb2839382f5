// One node's rules for one Service port, beside the pods that they choose.
import { useTranslation } from 'react-i18next';
import type { NetworkAnswer, PortRules } from '#protocol/index.ts';
import { useWorld } from '#app/state/store.ts';
import { nodeState } from '#app/scenes/diagram/pods.ts';
import { type RuleCall, callThrough, rulesOf } from '#app/scenes/network/rules.ts';
import { sendVisitors } from '../../actions/objects.ts';
import { useAnswer } from '../../actions/useAnswer.ts';
import { Canvas } from '../../diagram/Canvas.tsx';
import { Chip, Note, ObjectCard, Row, Zone } from '../../diagram/Card.tsx';
import { Edges, type Link } from '../../diagram/Edge.tsx';
import { Machine } from '../../diagram/Machine.tsx';
import { ViewHeader } from '../../diagram/ViewHeader.tsx';
import { Button } from '../../kit/Button.tsx';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { ComponentIcon } from '../../diagram/icons.tsx';
import styles from './Overview.module.css';
import { Pod } from './Pods.tsx';
import { ProxyMode, ProxySwitch } from './Toolbar.tsx';
import { useViewRules } from '../../actions/useViewRules.ts';

const MISSING_MAX = 3;

interface KubeProxyProps {
  readonly answer: NetworkAnswer;
  readonly onChoose: (choice: { readonly node: string; readonly port: string }) => void;
}

export function KubeProxy({ answer: { rules, nodes, proxyConfig, podNetwork, path }, onChoose }: KubeProxyProps): React.JSX.Element {
  const { t } = useTranslation('network');
  const isAsking = useViewRules((each) => each.isAsking);
  const modeMenu = proxyConfig !== undefined && <ProxyMode config={proxyConfig} />;
  if (!rules?.port) return <EmptyState text={t('rules.none')} action={modeMenu} />;
  const choice = { node: rules.node, port: rules.port.id };
  const menu = (name: keyof typeof choice, values: readonly string[]): React.JSX.Element => (
    <select
      aria-label={t(`rules.${name}`)}
      value={choice[name]}
      data-testid={`network-rules-${name}`}
      onChange={({ target }) => onChoose({ ...choice, [name]: target.value })}
    >
      {values.map((value) => (
        <option key={value} value={value}>
          {value.replace(/^default\//, '')}
        </option>
      ))}
    </select>
  );
  return (
    <>
      <ViewHeader>
        <div className={styles['menus']}>
          {menu(
            'node',
            nodes.filter(({ mode }) => mode).map(({ name }) => name),
          )}
          {menu('port', rules.ids)}
          {modeMenu}
        </div>
      </ViewHeader>
      <Canvas label="kube-proxy" className={styles['kubeProxy']} data-testid="network-drawing" data-pod-network={podNetwork}>
        <Choice rules={rules} port={rules.port} call={isAsking ? undefined : callThrough(rules, path)} />
      </Canvas>
    </>
  );
}

interface ChoiceProps {
  readonly rules: PortRules;
  readonly port: NonNullable<PortRules['port']>;
  readonly call: RuleCall | undefined;
}

function Choice({ rules, port, call }: ChoiceProps): React.JSX.Element {
  const { t } = useTranslation('network');
  const isIllustration = useViewRules((rules) => rules.isIllustration);
  const { namespace, service: name, address } = port;
  const key = `services/${namespace}/${name}`;
  const traffic = useAnswer({ type: 'traffic' }, true);
  const isBusy = traffic?.visitors.some(({ target, rate }) => target === key && rate > 0) === true;
  const isUserspace = rules.mode === 'userspace';
  const list = rulesOf(rules);
  const links: readonly Link[] = [
    { from: key, to: 'kernel', state: 'now', isBusy },
    isUserspace ? { from: 'kernel', to: 'process', state: 'now', isBusy } : { from: 'process', to: 'kernel', end: 'arrow', isDashed: true },
    ...list.map(({ address: target }): Link => {
      const isTaken = target === call?.rewritten;
      return { from: target, to: `to ${target}`, route: 'across', end: 'arrow', isBusy, ...(isTaken && { state: 'now' }) };
    }),
  ];
  return (
    <>
      <ObjectCard objectKey={key} kind="Service" name={name} className={styles['source']} data-testid={`object-Service-${name}`}>
        <span>{address}</span>
        {call && <Chip tone="now">{t('rules.calledBy', { pod: call.client })}</Chip>}
        {!isBusy && (
          <Button
            small
            look="outlined"
            icon="play"
            data-testid="send-visitors"
            data-auto-hide
            onClick={() => sendVisitors({ kind: 'Service', namespace, name })}
          >
            {t('rules.send')}
          </Button>
        )}
      </ObjectCard>
      <NodeRules rules={rules} port={port} call={call} />
      <div className={styles['chosen']}>
        {list.map(({ address: target, pod }) => {
          const share = isBusy ? traffic?.pods.find((each) => each.key === `pods/${pod}`)?.share : undefined;
          const detail = share === undefined ? target : <b>{t('rules.share', { percent: Math.round(share * 100) })}</b>;
          const answer = target === call?.rewritten && call.isAnswered && <b>{`${target} ✓ ${t('verdict.done')}`}</b>;
          return <Pod key={target} id={pod} anchor={`to ${target}`} detail={answer || detail} />;
        })}
        {port.missing.slice(0, MISSING_MAX).map(({ address: target, pod }) => (
          <Pod key={target} id={pod} highlight="refused" detail={<Note tone="bad">{t('rules.missing', { node: rules.node })}</Note>} />
        ))}
        {port.missing.length > MISSING_MAX && <Note tone="bad">{t('morePods', { count: port.missing.length - MISSING_MAX })}</Note>}
      </div>
      {!isIllustration && <Comparison isUserspace={!isUserspace} />}
      <Edges links={links} />
    </>
  );
}

function NodeRules({ rules, port, call }: ChoiceProps): React.JSX.Element {
  const { t } = useTranslation('network');
  const { node, mode, scheduler } = rules;
  const summary = useWorld(({ model }) => model.nodes.get(node));
  const isAsking = useViewRules((rules) => rules.isAsking);
  const isStopped = summary?.stopped.includes('kube-proxy') === true;
  const isUserspace = mode === 'userspace';
  const list = rulesOf(rules);
  const choice = (
    <>
      <Note>{t(`rules.how.${isUserspace ? 'rr' : mode === 'ipvs' ? scheduler : mode}`)}</Note>
      {port.isSticky && <Chip tone="now">{t('overview.sticky')}</Chip>}
      {list.map(({ code, value, address }) => (
        <Row key={address} anchor={address} tone={address === call?.rewritten ? 'now' : undefined} data-testid="network-rule">
          <b>{t(`rules.when.${code}`, { value })}</b>
          <span className={styles['optional']}>{address}</span>
        </Row>
      ))}
      {call && (
        <Note tone="now" data-testid="network-rewrite">
          {t('rules.rewrites')}
          <br />
          {`${call.called} → ${call.rewritten}`}
        </Note>
      )}
      {list.length === 0 && <Row tone="bad">{t(`rules.${port.verdict}`)}</Row>}
      {list.length < port.targets.length && <Note>{t('morePods', { count: port.targets.length - list.length })}</Note>}
    </>
  );
  return (
    <Machine
      name={node}
      objectKey={`nodes//${node}`}
      state={nodeState(summary)}
      className={styles['node']}
      data-testid={`network-node-${node}`}
    >
      <ObjectCard
        anchor="process"
        data-testid="network-proxy-process"
        size="line"
        name="kube-proxy"
        icon={<ComponentIcon component="proxy" />}
        aside={
          isStopped ? (
            <Note tone="bad">{t('proxy.stopped')}</Note>
          ) : (
            !isUserspace && <span className={styles['optional']}>{t('rules.writes')}</span>
          )
        }
        isAbsent={isStopped}
        controls={<ProxySwitch node={node} isStopped={isStopped} />}
      >
        {isUserspace && choice}
      </ObjectCard>
      <ObjectCard
        anchor="kernel"
        highlight={isAsking ? undefined : 'now'}
        kind={t('rules.kernel')}
        name={t('box.modeRules', { mode: isUserspace ? 'iptables' : mode })}
        aside={isStopped && <Note tone="warn">{t('proxy.stale')}</Note>}
      >
        {isUserspace ? <Row>{t('rules.redirect', { port: port.proxyPort })}</Row> : choice}
      </ObjectCard>
    </Machine>
  );
}

/** The way of a connection in userspace mode, which passes through the process, or in the other modes, which do not. */
function Comparison({ isUserspace }: { readonly isUserspace: boolean }): React.JSX.Element {
  const { t } = useTranslation('network');
  const stops = [t('rules.connection'), t('rules.kernel'), ...(isUserspace ? ['kube-proxy'] : []), 'Pod'];
  return (
    <Zone label={t(isUserspace ? 'rules.compare.userspace' : 'rules.compare.kernel')} className={styles['comparison']}>
      <div>
        {stops.map((name, index) => (
          <Chip key={name} anchor={`stop ${index}`} tone={name === 'kube-proxy' ? 'warn' : 'soft'}>
            {name}
          </Chip>
        ))}
      </div>
      <Edges links={stops.slice(1).map((_, index) => ({ from: `stop ${index}`, to: `stop ${index + 1}`, end: 'arrow' }))} />
    </Zone>
  );
}
