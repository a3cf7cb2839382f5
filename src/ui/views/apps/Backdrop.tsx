// Everything behind the cards: namespaces, the room for each workload's pods, and the links.
import { ViewportPortal } from '@xyflow/react';
import { useTranslation } from 'react-i18next';
import { useWorld } from '../../../state/store.ts';
import type { Box } from '../../../view/apps/geometry.ts';
import type { Scene } from '../../../view/apps/scene.ts';
import { inspect } from '../../actions/objects.ts';
import styles from './Apps.module.css';
import { identityAttribute } from '../../diagram/CardFrame.tsx';
import { useSelectedKey } from '../../diagram/highlight.ts';
import { SceneDots } from './traffic/Dots.tsx';

const place = ({ x, y, width, height }: Box): React.CSSProperties => ({ left: x, top: y, width, height });

function Links({ scene }: { readonly scene: Scene }): React.JSX.Element {
  const selected = useSelectedKey();
  const focus = useWorld(({ story }) => story?.step.focus);
  return (
    <svg className={styles['links']} width={scene.width} height={scene.height} aria-hidden="true">
      {scene.edges.map(({ id, from, to, path, type, state, workload }) => (
        <path
          key={id}
          d={path}
          data-testid="link"
          data-from={from}
          data-to={to}
          data-type={type}
          data-state={state}
          data-identity={identityAttribute(workload)}
          data-selected={from === selected || to === selected || undefined}
          data-now={(focus?.includes(from) && focus.includes(to)) || undefined}
        />
      ))}
    </svg>
  );
}

export function Backdrop({ scene }: { readonly scene: Scene }): React.JSX.Element {
  const { t } = useTranslation('apps');
  return (
    <ViewportPortal>
      {scene.groups.map(({ namespace, box, isEmpty }) => (
        <div key={namespace} className={styles['group']} style={place(box)}>
          {namespace === '' ? (
            <b>{t('clusterWide')}</b>
          ) : (
            <button type="button" data-testid={`object-Namespace-${namespace}`} onClick={() => inspect(`namespaces//${namespace}`)}>
              {t('namespace')} <b>{namespace}</b>
            </button>
          )}
          {isEmpty && <span>{t('emptyNamespace')}</span>}
        </div>
      ))}
      {scene.frames.map(({ id, box, workload, isEmpty }) => (
        <div key={id} className={styles['frame']} style={place(box)} data-identity={identityAttribute(workload)}>
          {isEmpty && t('noPods')}
        </div>
      ))}
      <Links scene={scene} />
      <SceneDots scene={scene} />
    </ViewportPortal>
  );
}
