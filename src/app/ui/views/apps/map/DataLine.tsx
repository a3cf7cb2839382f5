// Shows on a workload's card where its data lives, and whether it outlives the pod.
import { use } from 'react';
import { useTranslation } from 'react-i18next';
import { outlivesPod } from '#protocol/databases.ts';
import type { DataPlace } from '#protocol/databases.ts';
import type { Disk, WorkloadCard } from '#app/scenes/apps/map/cards.ts';
import { ShapeIcon } from '#app/ui/diagram/icons.tsx';
import { BaseCard } from '../Cards.tsx';
import { CardName } from './CardName.tsx';
import { CardIdsContext } from './context.ts';
import styles from './DataLine.module.css';

function fateOf(place: DataPlace): 'lost' | 'onNode' | 'kept' {
  if (!outlivesPod(place)) return 'lost';
  return place.type === 'hostPath' ? 'onNode' : 'kept';
}

function DataLine({ place, hasDisk }: { readonly place: DataPlace; readonly hasDisk: boolean }): React.JSX.Element {
  const { t } = useTranslation('apps');
  const fate = fateOf(place);
  const isShownByDisk = hasDisk && fate === 'kept';
  return (
    <div className={styles['data']} data-testid="data-place" data-fate={fate} data-optional={isShownByDisk || undefined}>
      <span>{t(`data.place.${place.type}`)}</span>
      {fate === 'lost' && <b>{t('data.lost')}</b>}
      {fate === 'lost' && <b data-brief>{t('data.noDisk')}</b>}
      {place.type === 'hostPath' && <b>{t('data.onNode', { node: place.node })}</b>}
    </div>
  );
}

/** A claim that several workloads share has its test id on only one of their cards. */
function DiskLine({ disk: { claim, count }, cardId }: { readonly disk: Disk; readonly cardId: string }): React.JSX.Element {
  const isOwn = use(CardIdsContext).get(claim.key) === cardId;
  return (
    <BaseCard
      object={claim}
      size="line"
      kind={undefined}
      icon={<ShapeIcon kind="volume" isAbsent={claim.missing} />}
      name={<CardName object={claim} />}
      aside={count > 1 ? `+${count - 1}` : undefined}
      controls={undefined}
      className={styles['disk']}
      {...(!isOwn && { 'data-testid': undefined })}
    />
  );
}

export function DataLines({ card: { id, root, disks } }: { readonly card: WorkloadCard }): React.JSX.Element {
  const place = root.dataPlace ?? root.store?.place;
  return (
    <>
      {disks.map((disk) => (
        <DiskLine key={disk.claim.key} disk={disk} cardId={id} />
      ))}
      {place && <DataLine place={place} hasDisk={disks.length > 0} />}
    </>
  );
}
