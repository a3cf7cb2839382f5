import { useTranslation } from 'react-i18next';
import type { LogCollector, LoggingNode, LogPipelineAnswer, NodeLogFile } from '../../../../protocol/index.ts';
import { identityOf } from '../../../../state/identity.ts';
import { useWorld } from '../../../../state/store.ts';
import { Button, IconButton } from '../../../kit/Button.tsx';
import { Icon } from '../../../kit/Icon.tsx';
import { PhaseGlyph } from '../../../kit/PhaseGlyph.tsx';
import { commandLine, runKubectl } from '../../../actions/objects.ts';
import styles from './Pipeline.module.css';

interface ArrowProps {
  readonly state: 'on' | 'off' | 'broken';
  /** A dot travels along the arrow whenever this changes. */
  readonly pulse?: string | number;
}

function Arrow({ state, pulse }: ArrowProps): React.JSX.Element {
  return (
    <span className={styles['arrow']} data-state={state} aria-hidden>
      {state === 'broken' && <Icon name="close" />}
      {state === 'on' && pulse !== undefined && <i key={pulse} />}
    </span>
  );
}

function Level({ label, value, max }: { readonly label: string; readonly value: number; readonly max: number }): React.JSX.Element {
  const { t, i18n } = useTranslation('logging');
  const text = t('level', { value: value.toLocaleString(i18n.language), max: max.toLocaleString(i18n.language) });
  return (
    <div className={styles['level']} data-testid="logs-level" data-lines={value}>
      <span>{label}</span>
      <b>{text}</b>
      <div aria-hidden>{value > 0 && <div style={{ width: `${Math.min(100, (100 * value) / max)}%` }} />}</div>
    </div>
  );
}

function FileRow({ file, isTailed }: { readonly file: NodeLogFile; readonly isTailed: boolean }): React.JSX.Element {
  const { t } = useTranslation('logging');
  const pod = useWorld(({ model }) => model.pods.get(`${file.namespace}/${file.pod}`));
  const remove = ['delete', 'pod', file.pod, ...(file.namespace === 'default' ? [] : ['-n', file.namespace])];
  return (
    <li className={styles['row']} data-identity={pod && identityOf(pod.workload)} data-testid="logs-file" data-pod={file.pod}>
      <div className={styles['pod']}>
        {pod && <PhaseGlyph phase={pod.phase} />}
        <span title={file.pod}>{file.pod}</span>
        <IconButton
          small
          icon="trash"
          label={t('deletePod', { pod: file.pod })}
          hint={commandLine(remove)}
          data-no-export
          data-testid="logs-delete-pod"
          onClick={() => runKubectl(remove)}
        />
      </div>
      <Arrow state="on" pulse={file.lastLine} />
      <div className={styles['file']} title={file.path}>
        <Icon name="file" />
        <span>{file.lastLine ?? t('emptyFile')}</span>
      </div>
      <Arrow state={isTailed ? 'on' : 'off'} />
    </li>
  );
}

function Collector({ collector }: { readonly collector: LogCollector | undefined }): React.JSX.Element {
  const { t } = useTranslation('logging');
  if (!collector) return <div className={styles['vacant']}>{t('noCollector')}</div>;
  const { pod, phase, error, bufferedLines, bufferLimit, droppedLines, sentLines, flushSeconds } = collector;
  const progress = phase === 'connecting' ? t('connecting') : t('sent', { count: sentLines, seconds: flushSeconds });
  return (
    <div className={styles['collector']} data-testid="logs-collector" data-phase={phase} title={pod}>
      <Level label={t('buffer')} value={bufferedLines} max={bufferLimit} />
      <p>{error === '' ? progress : <strong>{error}</strong>}</p>
      {droppedLines > 0 && <strong>{t('dropped', { count: droppedLines })}</strong>}
    </div>
  );
}

function NodeRow({ node, isStoreUp }: { readonly node: LoggingNode; readonly isStoreUp: boolean }): React.JSX.Element {
  const { t } = useTranslation('logging');
  const { name, isOn, files, moreFiles, collector } = node;
  const isTailed = collector !== undefined && collector.phase !== 'connecting' && collector.isMounted;
  const link = collector?.error ? 'broken' : isTailed && isStoreUp ? 'on' : 'off';
  return (
    <div className={styles['lane']} data-testid={`logs-node-${name}`}>
      <div className={styles['node']} role="group" aria-label={name}>
        <b title={name}>{name}</b>
        <ul>
          {files.map((file) => (
            <FileRow key={file.containerId} file={file} isTailed={isTailed} />
          ))}
          {files.length === 0 && <li className={styles['note']}>{t(isOn ? 'noPods' : 'nodeOff')}</li>}
          {files.length > 0 && moreFiles > 0 && <li className={styles['note']}>{t('moreFiles', { count: moreFiles })}</li>}
        </ul>
        <Collector collector={collector} />
      </div>
      <Arrow state={link} pulse={collector?.sentLines || undefined} />
    </div>
  );
}

function Store({ store, replicas }: Pick<LogPipelineAnswer, 'store' | 'replicas'>): React.JSX.Element {
  const { t } = useTranslation('logging');
  if (!store && replicas === undefined) return <div className={styles['vacant']}>{t('noStore')}</div>;
  const state = replicas === 0 ? (store ? 'stopping' : 'stopped') : store ? 'running' : 'unavailable';
  const scale = ['scale', 'statefulset', 'elasticsearch', '-n', 'logging', `--replicas=${replicas === 0 ? 1 : 0}`];
  return (
    <div className={styles['store']} data-testid="logs-store" data-state={state}>
      <b className={styles['storeName']}>{t('stage.elasticsearch.title')}</b>
      <strong>{t(`store.${state}`)}</strong>
      {store ? <Level label={t('stored')} value={store.storedLines} max={store.limit} /> : <p>{t('volumeKept')}</p>}
      {store && store.deletedLines > 0 && <p data-testid="logs-expired">{t('expired', { count: store.deletedLines })}</p>}
      {replicas !== undefined && (
        <Button small look="outlined" hint={commandLine(scale)} data-no-export data-testid="logs-toggle" onClick={() => runKubectl(scale)}>
          {t(replicas === 0 ? 'start' : 'stop')}
        </Button>
      )}
    </div>
  );
}

const STAGES = ['pods', 'files', 'fluentd', 'elasticsearch'] as const;

export function Pipeline({ pipeline }: { readonly pipeline: LogPipelineAnswer }): React.JSX.Element {
  const { t } = useTranslation('logging');
  const { nodes, moreNodes, store, replicas } = pipeline;
  return (
    <section className={styles['pipeline']} aria-label={t('pipeline')} data-testid="logs-pipeline">
      <ol className={styles['stages']}>
        {STAGES.map((stage) => (
          <li key={stage}>
            <b>{t(`stage.${stage}.title`)}</b>
            <span>{t(`stage.${stage}.detail`)}</span>
          </li>
        ))}
      </ol>
      <div className={styles['lanes']}>
        {nodes.map((node) => (
          <NodeRow key={node.name} node={node} isStoreUp={store !== undefined} />
        ))}
        {nodes.length === 0 && <p className={styles['note']}>{t('noNodes')}</p>}
        {moreNodes > 0 && <p className={styles['note']}>{t('moreNodes', { count: moreNodes })}</p>}
      </div>
      <Store store={store} replicas={replicas} />
      <div className={styles['toSearch']}>
        <Arrow state={store ? 'on' : 'off'} />
      </div>
    </section>
  );
}
