// The namespaces, each with a row for every workload.
import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import type { AppObject } from '#protocol/index.ts';
import type { Row } from '#app/scenes/apps/rows.ts';
import { type Density, type Scene, gridOf, sharesLine } from '#app/scenes/apps/scene.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { Note, Zone } from '../../diagram/Card.tsx';
import styles from './Apps.module.css';
import { AppCard, ManagerCard } from './Cards.tsx';
import { NamespaceLabel } from './parts.tsx';
import { Pod, Pods } from './Pods.tsx';

function Cards({
  area,
  objects,
  density,
}: {
  readonly area: string;
  readonly objects: readonly AppObject[];
  readonly density: Density;
}): React.ReactNode {
  return (
    objects.length > 0 && (
      <div data-area={area} style={{ gridArea: area }}>
        {objects.map((object) => (
          <AppCard key={object.key} object={object} density={density} />
        ))}
      </div>
    )
  );
}

function WorkloadRow({ row, scene }: { readonly row: Row; readonly scene: Scene }): React.JSX.Element {
  const { density } = scene;
  return (
    <div className={styles['row']} style={gridOf(scene, row)}>
      <Cards area="entries" objects={row.entries} density={density} />
      <Cards area="services" objects={row.services} density={density} />
      <Pods row={row} density={density} />
      <div data-area="managers" style={{ gridArea: 'managers' }}>
        {row.managers.map((object) => (
          <ManagerCard key={object.key} object={object} density={density} />
        ))}
      </div>
      <Cards area="owners" objects={row.owners} density={density} />
      <Cards area="attachments" objects={row.attachments} density={density} />
    </div>
  );
}

function LonePods({ rows }: { readonly rows: readonly Row[] }): React.ReactNode {
  return rows.length > 0 && <div data-area="loose">{rows.map(({ key, root }) => root && <Pod key={key} object={root} size="line" />)}</div>;
}

export const Zones = memo(function Zones({ scene }: { readonly scene: Scene }): React.JSX.Element {
  const { t } = useTranslation('apps');
  const { zones, density, shape, isFramed } = scene;

  const namesDefault = useViewRules((rules) => rules.namesDefaultNamespace);
  const isNamed = isFramed && (namesDefault || zones.some(({ namespace }) => namespace !== 'default'));
  return (
    <div className={styles['zones']} data-density={density} data-layout={shape} data-framed={isFramed}>
      {zones.map(({ namespace, rows, loose }) => (
        <Zone key={namespace} label={isNamed && <NamespaceLabel namespace={namespace} />} data-testid={`zone-${namespace}`}>
          {rows.length > 0 && (
            <div className={styles['rows']}>
              {rows
                .filter((row) => !sharesLine(row, density))
                .map((row) => (
                  <WorkloadRow key={row.key} row={row} scene={scene} />
                ))}
            </div>
          )}
          <LonePods rows={rows.filter((row) => sharesLine(row, density))} />
          <Cards area="loose" objects={loose} density={density} />
          {rows.length + loose.length === 0 && <Note>{t('emptyNamespace')}</Note>}
        </Zone>
      ))}
    </div>
  );
});
