// Services and routers, each a bar across the machines.
import type { ReactNode } from 'react';
import type { ClusterRouter, ClusterService } from '#protocol/cluster.ts';
import { isPodDown, podLook } from '#app/scenes/diagram/pods.ts';
import { WIDE_BAR_PX, barName, ruleText, serviceFacts, serviceKind } from '#app/scenes/cluster/bar-words.ts';
import { nameParts } from '#app/scenes/cluster/tiles.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';
import { identityOf } from '#app/state/identity.ts';
import { select } from '#app/state/selection.ts';
import { useWorld } from '#app/state/store.ts';
import { inspectObject } from '../../actions/inspect.ts';
import { cx } from '../../kit/classNames.ts';
import look from '../look.module.css';
import { highlightAttributes, useObjectHighlight } from '../subject.ts';
import styles from './Cluster.module.css';
import { boxStyle, useDrawing } from './context.ts';
import { useClusterText } from './texts.ts';

const FOLDED_WIDTH_PX = { chip: 118, label: 150 };

interface BarProps {
  readonly bar: ClusterService | ClusterRouter;
  readonly kind: string;
  readonly workload: string | undefined;
  /** The facts after its name. Those that do not fit are dropped, the last one first. */
  readonly facts: readonly ReactNode[];
  readonly status: ReactNode;
}

function Bar({ bar, kind, workload, facts, status }: BarProps): ReactNode {
  const { scene, layout, passed, controls } = useDrawing();
  const highlight = useObjectHighlight(bar.key);
  const box = layout.bars.get(bar.key);
  if (!box) return undefined;

  const isRouter = 'rules' in bar;
  return (
    <div
      className={styles['bar']}
      style={{ ...boxStyle(box), '--small-control': `${Math.min(26, box.height - 3)}px` } as React.CSSProperties}
      role="group"
      aria-label={`${kind} ${bar.name}`}
      data-identity={workload === undefined ? undefined : identityOf(workload)}
      data-testid={isRouter ? 'cluster-router' : 'cluster-service'}
      data-name={bar.name}
      data-shape="object"
      data-router={isRouter || undefined}
      {...highlightAttributes(highlight ?? (passed.includes(bar.key) ? 'now' : undefined))}
    >
      <button type="button" className={styles['barName']} onClick={() => inspectObject(bar.key)}>
        {kind} <b style={{ fontSize: layout.sizes.font }}>{barName(bar, scene)}</b>
      </button>
      <span className={styles['facts']} data-extras>
        {facts.map((fact, index) => fact && <span key={index}>{fact}</span>)}
      </span>
      {status}
      {kind !== 'Gateway' && controls?.bar(bar, box.width >= WIDE_BAR_PX.button && layout.bars.size === 1)}
    </div>
  );
}

export function ServiceBar({ service }: { readonly service: ClusterService }): React.JSX.Element {
  const t = useClusterText();
  const { scene, layout, showsCauses } = useDrawing();
  const { type, endpoints, unlistedReady = 0, workload } = service;
  const count = endpoints.filter(({ isReady }) => isReady).length + unlistedReady;

  const facts = serviceFacts(service, scene, showsCauses, t).map(({ text, isCode }) => (isCode ? <code key={text}>{text}</code> : text));
  const status = type !== 'ExternalName' && (
    <span className={styles['status']} data-tone={count === 0 ? 'bad' : undefined} data-testid="cluster-endpoints">
      {t('service.endpoints', { count })}
    </span>
  );
  return <Bar bar={service} kind={serviceKind(service, scene, layout.gutter.width, t)} workload={workload} facts={facts} status={status} />;
}

export function RouterBar({ router }: { readonly router: ClusterRouter }): React.JSX.Element {
  const t = useClusterText();
  const { scene, layout, passed } = useDrawing();
  const followed = passed.includes(router.key) ? scene.request?.route.find(({ arrival }) => arrival?.rule)?.arrival?.rule : undefined;
  const [pod] = router.controllerPods.flatMap((key) => scene.pods.get(key) ?? []);
  const isDown = useWorld(({ model }) => pod !== undefined && isPodDown(pod, model));
  const services = [...scene.services, ...scene.foldedServices];

  // The rules are one fact, so that none is dropped without a sign. Each Service's own bar names those that lead to it.
  const rules = router.rules.map((rule) => {
    const backend = services.find(({ key }) => key === rule.service);
    const name = rule.service.slice(rule.service.lastIndexOf('/') + 1);
    return (
      <b
        key={`${rule.match} ${rule.service}`}
        className={styles['rule']}
        title={`${rule.match} → ${name}`}
        data-identity={backend?.workload && identityOf(backend.workload)}
        data-tone={backend ? 'identity' : 'bad'}
        data-followed={(rule.match === followed?.match && passed.includes(rule.service)) || undefined}
      >
        {backend ? ruleText(rule) : `${ruleText(rule)} → ${name}: ${t('router.missing')}`}
      </b>
    );
  });
  const hasGatewayBar = scene.routers.some(({ key }) => key === router.gateway);
  const controller = pod && !hasGatewayBar && layout.gutter.width >= WIDE_BAR_PX.kind && (
    <span
      className={cx(look['pod'], styles['controller'])}
      title={`${pod.name}\n${t('router.controller', { node: pod.node })}`}
      data-identity={identityOf(pod.workload)}
      data-look={podLook(pod.phase, isDown)}
    >
      {layout.gutter.width >= WIDE_BAR_PX.button ? t('router.controller', { node: pod.node }) : nameParts(pod).title}
    </span>
  );
  const unserved = router.address === '' && !pod && (
    <span className={styles['status']} data-tone="bad">
      {t('router.noController')}
    </span>
  );
  return (
    <Bar
      bar={router}
      kind={router.kind}
      workload={undefined}
      facts={[router.kind === 'Gateway' ? t('router.routes', { count: router.routeCount ?? 0 }) : rules]}
      status={controller || unserved}
    />
  );
}

/** The Services that have no bar. Choosing one gives it a bar. */
export function FoldedServices({ box }: { readonly box: Box }): React.JSX.Element {
  const t = useClusterText();
  const { foldedServices } = useDrawing().scene;
  const hasLabel = box.width >= WIDE_BAR_PX.kind;
  const fitting = Math.max(1, Math.floor((box.width - (hasLabel ? FOLDED_WIDTH_PX.label : 50)) / (FOLDED_WIDTH_PX.chip * 0.7)));
  const hidden = foldedServices.slice(fitting);

  return (
    <div className={styles['folded']} style={boxStyle(box)} role="group" aria-label={t('service.folded')} data-testid="cluster-folded">
      {hasLabel && <span>{t('service.folded')}</span>}
      {foldedServices.slice(0, fitting).map(({ key, name, workload, endpoints }) => (
        <button
          key={key}
          type="button"
          title={t('service.unfold', { name })}
          data-identity={workload === undefined ? undefined : identityOf(workload)}
          data-tone={endpoints.some(({ isReady }) => isReady) ? 'identity' : 'bad'}
          onClick={() => select({ type: 'object', key })}
        >
          {name}
        </button>
      ))}
      {hidden.length > 0 && <span title={hidden.map(({ name }) => name).join('\n')}>+{hidden.length}</span>}
    </div>
  );
}
