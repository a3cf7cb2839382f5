// The content of the graph as text, for screen readers and for the pods that a grid has no room for.
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { AppLink, AppObject, AppsAnswer } from '../../../protocol/index.ts';
import { useWorld } from '../../../state/store.ts';
import { LinkIndex, bandsOf } from '../../../view/apps/bands.ts';
import { Button } from '../../kit/Button.tsx';
import { inspect } from '../../actions/objects.ts';
import styles from './Apps.module.css';
import { ActionMenu } from '../../diagram/Controls.tsx';
import { NextRun } from './ObjectCard.tsx';
import { summaryKey } from './PodCards.tsx';
import { useFormat } from './texts.ts';
import { openInNodeView } from '../../actions/open-node.ts';
import { AutoscalerDetails } from './traffic/AutoscalerDetails.tsx';
import { usePodTraffic } from './traffic/context.ts';
import { CpuText, Share } from './traffic/PodLoad.tsx';
import { SendVisitors, VisitorsCard } from './traffic/VisitorsCard.tsx';

const PAGE = 200;
const MAX_LINKS = 12;

function PodFacts({ object }: { readonly object: AppObject }): string | undefined {
  const { t } = useTranslation('apps');
  const pod = useWorld(({ model }) => model.pods.get(summaryKey(object)));
  if (!pod) return undefined;
  const ready = t('phrase.ready', { ready: pod.ready, desired: pod.containers });
  return [
    pod.status,
    ready,
    pod.version,
    pod.node,
    pod.restarts > 0 && t('restarts', { count: pod.restarts }),
    pod.standIn && t('standIn'),
    pod.partlySimulated && t('partlySimulated'),
    ' ',
  ]
    .filter(Boolean)
    .join(' · ');
}

function Item({ object, index }: { readonly object: AppObject; readonly index: LinkIndex }): React.JSX.Element {
  const { t } = useTranslation('apps');
  const format = useFormat();
  const { key, kind, name, problem, controller } = object;
  const partition = controller?.ordinals?.partition;
  const facts = [
    ...object.facts.map(format),
    ...(object.selector ?? []),
    ...(object.gauges ?? []).map((gauge) => `${gauge.name} ${gauge.used} / ${gauge.limit}`),
    controller?.revision && `${t('revision', { number: controller.revision.number })} · ${controller.revision.version}`,
    partition !== undefined && t('partition.label', { partition }),
    object.outdated && t('outdated'),
    object.terminating && t('deleting'),
  ];
  const describe = ({ type, to, state }: AppLink): string =>
    `${t(`link.${type}`)} ${index.get(to)?.kind} ${index.get(to)?.name}${state === 'ok' ? '' : ` (${t(`link.${state}`)})`}`;
  const links = index.linksFrom(object);
  const traffic = usePodTraffic(key);
  if (object.visitors)
    return (
      <li data-testid={`list-${kind}-${name}`}>
        <VisitorsCard object={object} visitors={object.visitors} />
      </li>
    );
  return (
    <li data-testid={`list-${kind}-${name}`}>
      {object.missing ? (
        <b>{`${kind} ${name}`}</b>
      ) : (
        <>
          <button type="button" onClick={() => inspect(key)} onDoubleClick={() => openInNodeView(key)}>{`${kind} ${name}`}</button>
          <ActionMenu object={object} />
        </>
      )}
      {problem && <p className={styles['problem']}>{format(problem)}</p>}
      <p>
        {object.role === 'pod' && <PodFacts object={object} />}
        {facts.filter(Boolean).join(' · ')}
        {controller?.cron && ' · '}
        {controller?.cron && <NextRun cron={controller.cron} />}
      </p>
      {traffic && (
        <p>
          <Share traffic={traffic} /> <CpuText traffic={traffic} />
        </p>
      )}
      {object.autoscaler && <AutoscalerDetails facts={object.autoscaler} />}
      {object.acceptsVisitors && <SendVisitors object={object} />}
      {links.length > 0 && (
        <p>
          {[...links.slice(0, MAX_LINKS).map(describe), ...(links.length > MAX_LINKS ? [`+${links.length - MAX_LINKS}`] : [])].join('; ')}
        </p>
      )}
    </li>
  );
}

export function ObjectList({ graph }: { readonly graph: AppsAnswer }): React.JSX.Element {
  const { t } = useTranslation('apps');
  const [limit, setLimit] = useState(PAGE);
  const index = new LinkIndex(graph);
  const all = bandsOf(graph, index).flatMap(({ members }) => members);
  const shown = all.slice(0, limit);
  return (
    <div className={styles['list']} data-testid="apps-list">
      {[...new Set(shown.map(({ namespace }) => namespace))].map((namespace) => (
        <section key={namespace}>
          <h2>{namespace === '' ? t('clusterWide') : `${t('namespace')} ${namespace}`}</h2>
          <ul>
            {shown
              .filter((object) => object.namespace === namespace)
              .map((object) => (
                <Item key={object.key} object={object} index={index} />
              ))}
          </ul>
        </section>
      ))}
      {all.length > limit && (
        <Button look="outlined" onClick={() => setLimit(limit + PAGE)}>
          {t('showMore', { count: Math.min(PAGE, all.length - limit) })}
        </Button>
      )}
    </div>
  );
}
