// The Monitoring section: where metrics come from, and what nodes and pods use compared with their requests and limits.
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { DashboardMetricsAnswer, UsageRow } from '#protocol/dashboard.ts';
import { select, useSelection } from '#app/state/selection.ts';
import { useWorld } from '#app/state/store.ts';
import { MEASURES, type Measure, formatAmount, levelsOf, scaleOf } from '#app/scenes/dashboard/usage.ts';
import { useAnswer } from '../../actions/useAnswer.ts';
import { Button } from '../../kit/Button.tsx';
import { usePortrait } from '../../kit/portrait.ts';
import { Gauge } from '../../diagram/Gauge.tsx';
import { useSectionLeg } from '../../diagram/useSectionLeg.ts';
import { Segments } from '../../diagram/ViewHeader.tsx';
import { skipMinute } from './actions.ts';
import { Connection } from './Connection.tsx';
import common from './Dashboard.module.css';
import { type Column, DataTable, rowKey } from './DataTable.tsx';
import { MetricsPath } from './MetricsPath.tsx';
import styles from './Monitoring.module.css';
import { RequestError, RequestLine } from './Request.tsx';
import resources from './Resources.module.css';
import { useDashboard } from './state.ts';
import { LEVEL_TONES, UsageChart } from './UsageChart.tsx';

const RESOURCES = ['nodes', 'pods'] as const;
type Resource = (typeof RESOURCES)[number];

/** A bar for the usage, with a mark at the request and at the limit. */
function UsageBar({ row, measure }: { readonly row: UsageRow; readonly measure: Measure }): React.JSX.Element {
  const { t } = useTranslation('dashboard');
  const { used } = row;
  const scale = scaleOf(row, measure, used ? [used] : []);
  const levels = levelsOf(row, measure);
  const description = levels.map(({ name, amount }) => `${t(`level.${name}`)} ${formatAmount(measure, amount)}`).join(', ');
  return (
    <Gauge
      className={styles['usage']}
      title={description}
      label={used ? formatAmount(measure, used[measure]) : '–'}
      share={(used?.[measure] ?? 0) / scale}
      tone="now"
      marks={levels.flatMap(({ name, amount }) => (name === 'capacity' ? [] : { share: amount / scale, tone: LEVEL_TONES[name] }))}
    >
      <span className="sr-only">{description}</span>
    </Gauge>
  );
}

function selectRow({ namespace, name, capacity }: UsageRow): void {
  select({ type: 'object', key: `${capacity ? 'nodes' : 'pods'}/${namespace}/${name}` });
}

function UsageTable({ answer: { rows, subject } }: { readonly answer: DashboardMetricsAnswer }): React.JSX.Element {
  const { t } = useTranslation('dashboard');
  const columns = useMemo((): readonly Column<UsageRow>[] => {
    const link = (row: UsageRow): React.JSX.Element => (
      <button type="button" className={resources['link']} title={row.namespace ? rowKey(row) : row.name} onClick={() => selectRow(row)}>
        <span>{row.name}</span>
      </button>
    );
    const usage = (measure: Measure): Column<UsageRow> => ({
      id: measure,
      title: t(`measure.${measure}`),
      sortKey: ({ used }) => used?.[measure] ?? -1,
      render: (row) => <UsageBar row={row} measure={measure} />,
    });
    return [{ id: 'name', title: t('name'), sortKey: ({ name }) => name, render: link }, ...MEASURES.map(usage)];
  }, [t]);
  return <DataTable label={t('usage')} columns={columns} rows={rows} current={subject && rowKey(subject)} />;
}

function Toolbar({
  resource,
  onChange,
}: {
  readonly resource: Resource;
  readonly onChange: (resource: Resource) => void;
}): React.JSX.Element {
  const { t } = useTranslation('dashboard');
  return (
    <div className={common['toolbar']}>
      <Segments
        label={t('usage')}
        options={RESOURCES.map((id) => ({ id, label: t(`monitored.${id}`), testId: `monitor-${id}` }))}
        value={resource}
        onChange={onChange}
      />
      <ul className={styles['legend']}>
        {(['used', 'request', 'limit'] as const).map((name) => (
          <li key={name} data-tone={LEVEL_TONES[name]}>
            {t(`level.${name}`)}
          </li>
        ))}
      </ul>
      <Button small look="outlined" icon="toEnd" hint={t('skipHint')} data-testid="monitor-skip" data-no-export onClick={skipMinute}>
        {t('skip')}
      </Button>
    </div>
  );
}

function Monitor(): React.JSX.Element | undefined {
  const { t } = useTranslation('dashboard');
  const { viewAs, namespace } = useDashboard();
  const isPortrait = usePortrait();
  const selected = useSelection(({ selection }) => (selection?.type === 'object' ? selection.key : ''));
  // The table follows the selection, until the user chooses the other one.
  const [chosen, setChosen] = useState<{ readonly resource: Resource; readonly selected: string }>();
  const followed = RESOURCES.find((each) => selected.startsWith(`${each}/`));
  const resource = (chosen?.selected === selected ? chosen.resource : followed) ?? chosen?.resource ?? 'nodes';
  const second = useWorld(({ model }) => Math.floor(model.nowUs / 1e6));
  const subjectKey = followed === resource ? selected.slice(resource.length + 1) : '';
  const asked = useAnswer({ type: 'dashboardMetrics', viewAs, namespace, resource, subject: subjectKey }, true, second);
  const played = useSectionLeg('dashboardMetrics');
  // A motion has answers only for the administrator, and for the pods of the default namespace.
  const isPlayed = resource === 'pods' && viewAs === '' && namespace === 'default' && played.answer !== undefined;
  const answer = isPlayed ? played.answer : asked;
  if (!answer) return undefined;

  const { path, subject, history, rows, code } = answer;
  const error = path.isInstalled || code !== 404 ? answer.error : t('noMetricsServer');
  const scope = resource === 'nodes' || namespace === 'default' ? [] : namespace === '' ? ['-A'] : ['-n', namespace];
  const top = ['top', resource, ...scope, ...(viewAs === '' ? [] : [`--as=system:serviceaccount:${viewAs}`])];
  return (
    <div className={styles['monitoring']} data-stacked={isPortrait || undefined}>
      <MetricsPath path={path} top={top} leg={played.leg} />
      {subject && error === undefined && (
        <div className={styles['charts']}>
          {MEASURES.map((measure) => (
            <UsageChart key={measure} row={subject} measure={measure} history={history} />
          ))}
        </div>
      )}
      <div className={common['panel']}>
        <Toolbar resource={resource} onChange={(next) => setChosen({ resource: next, selected })} />
        {error !== undefined && <RequestError code={code} error={error} />}
        {error === undefined && (rows.length > 0 ? <UsageTable answer={answer} /> : <p className={common['empty']}>{t('nothingRuns')}</p>)}
        <RequestLine request={answer.request} code={code} />
      </div>
    </div>
  );
}

export function Monitoring(): React.JSX.Element {
  return (
    <Connection>
      <Monitor />
    </Connection>
  );
}
