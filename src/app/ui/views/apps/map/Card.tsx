// A node of the map.
import { type NodeProps, useUpdateNodeInternals } from '@xyflow/react';
import { memo, useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { Breakable } from '#app/ui/diagram/Breakable.tsx';
import { Note, ObjectCard } from '#app/ui/diagram/Card.tsx';
import { KindIcon } from '#app/ui/diagram/icons.tsx';
import { AppCard } from '../Cards.tsx';
import { type CardNode, haveSameContent } from './elements.ts';
import { Handles } from './Handles.tsx';
import styles from './Map.module.css';
import { WayIn, WindowOf } from './WayIn.tsx';
import { Workload } from './Workload.tsx';

function Content({ card, edges, isCalled, callFindings }: CardNode['data']): React.JSX.Element {
  const { t } = useTranslation('apps');
  switch (card.type) {
    case 'workload':
      return <Workload card={card} edges={edges} isCalled={isCalled} callFindings={callFindings} />;
    case 'object':
      return (
        <>
          {card.object.role === 'entry' && <WindowOf cardKey={card.id} target={card.object.visitors?.target} />}
          <AppCard object={card.object} density="line" />
        </>
      );
    case 'outside':
      return <WayIn card={card} edges={edges} />;
    case 'address':
      return (
        <ObjectCard size="line" isAbsent name={<Breakable text={card.address || t('map.secretAddress')} />} data-testid="map-address">
          {card.isUnknown && <Note>{t('map.noService')}</Note>}
        </ObjectCard>
      );
  }
}

export const Card = memo(function Card({ id, data }: NodeProps<CardNode>): React.JSX.Element {
  const { card, edges, showsNamespace } = data;

  // React Flow measures the handles again only when a node is resized, but outlets and Services also change places.
  const updateHandles = useUpdateNodeInternals();
  const handles = [...edges.map((edge) => edge.id), ...(card.type === 'workload' ? card.services.map(({ key }) => key) : [])].join();
  useEffect(() => updateHandles(id), [id, handles, updateHandles]);

  const hasSlider = card.type === 'object' && card.object.visitors !== undefined;
  return (
    <div className={hasSlider ? `${styles['card']} nopan` : styles['card']} data-card={id} data-type={card.type} data-testid="map-card">
      {showsNamespace && (
        <Note className={styles['namespace']}>
          <KindIcon kind="Namespace" /> {card.namespace}
        </Note>
      )}
      <Content {...data} />
      <Handles type="source" />
      <Handles type="target" />
    </div>
  );
}, haveSameContent);
