import { useTranslation } from 'react-i18next';
import type { LogCollector, LoggingNode, LogPipelineAnswer, NodeLogFile } from '#protocol/index.ts';
import { LOG_ANCHORS } from '#app/scenes/motion/sections/logs.ts';
import { useShown } from '#app/state/shown.ts';
import { Button, IconButton } from '#app/ui/kit/Button.tsx';
import { commandLine, runKubectl } from '#app/ui/actions/objects.ts';
import { Canvas } from '#app/ui/diagram/Canvas.tsx';
import { Note, ObjectCard, Row } from '#app/ui/diagram/Card.tsx';
import { Edges, type Link } from '#app/ui/diagram/Edge.tsx';
import { Gauge } from '#app/ui/diagram/Gauge.tsx';
import { Machine } from '#app/ui/diagram/Machine.tsx';
import { NamedPod } from '#app/ui/diagram/NamedPod.tsx';
import { ComponentIcon } from '#app/ui/diagram/icons.tsx';
import { Transfers } from '#app/ui/diagram/Transfers.tsx';
import type { LegUnderWay } from '#app/ui/diagram/useSectionLeg.ts';
import { useNodeState } from '#app/ui/diagram/useNodeState.ts';
import { usePortrait } from '#app/ui/kit/portrait.ts';
import styles from './Pipeline.module.css';

function Level({ label, value, max }: { readonly label: string; readonly value: number; readonly max: number }): React.JSX.Element {
  const { t, i18n } = useTranslation('logging');
  const text = t('level', { value: value.toLocaleString(i18n.language), max: max.toLocaleString(i18n.language) });
  return (
    <Gauge label={label} share={value / max} tone={value < max ? 'now' : 'bad'} data-testid="logs-level" data-lines={value}>
      {text}
    </Gauge>
  );
}

function FileRow({ file }: { readonly file: NodeLogFile }): React.JSX.Element {
  const { t } = useTranslation('logging');
  const pod = useShown(({ model }) => model.pods.get(`${file.namespace}/${file.pod}`));
  const remove = ['delete', 'pod', file.pod, ...(file.namespace === 'default' ? [] : ['-n', file.namespace])];
  return (
    <li className={styles['row']} data-testid="logs-file" data-pod={file.pod}>
      <NamedPod
        pod={pod ?? { name: file.pod, workload: '', phase: 'Terminating' }}
        size="line"
        hasBadge={false}
        anchor={file.containerId}
        controls={
          <IconButton
            small
            icon="trash"
            label={t('deletePod', { pod: file.pod })}
            hint={commandLine(remove)}
            data-no-export
            data-testid="logs-delete-pod"
            onClick={() => runKubectl(remove)}
          />
        }
      />
      <Row anchor={file.path} title={file.path}>
        <code>{file.lastLine ?? t('emptyFile')}</code>
      </Row>
    </li>
  );
}

function Collector({ node, collector }: { readonly node: string; readonly collector: LogCollector | undefined }): React.JSX.Element {
  const { t } = useTranslation('logging');
  if (!collector) return <ObjectCard size="line" anchor={node} name={t('noCollector')} isAbsent />;
  const { pod, phase, error, bufferedLines, bufferLimit, droppedLines, sentLines, flushSeconds } = collector;
  const progress = phase === 'connecting' ? t('connecting') : t('sent', { count: sentLines, seconds: flushSeconds });
  return (
    <ObjectCard
      size="line"
      anchor={node}
      name="Fluentd"
      aside={error === '' && progress}
      data-testid="logs-collector"
      data-phase={phase}
      title={pod}
    >
      <Level label={t('buffer')} value={bufferedLines} max={bufferLimit} />
      {error !== '' && <Note tone="bad">{error}</Note>}
      {droppedLines > 0 && <Note tone="bad">{t('dropped', { count: droppedLines })}</Note>}
    </ObjectCard>
  );
}

/** Fluentd's first attempts fail as long as Elasticsearch is starting. An error that outlasts the story is shown. */
function withoutEarlyError(node: LoggingNode): LoggingNode {
  return node.collector?.phase === 'connecting' ? { ...node, collector: { ...node.collector, error: '' } } : node;
}

function NodeRow({ node: { name, isOn, files, moreFiles, collector } }: { readonly node: LoggingNode }): React.JSX.Element {
  const { t } = useTranslation('logging');
  const state = useNodeState(name);
  return (
    <Machine
      name={name}
      objectKey={`nodes//${name}`}
      size="tile"
      state={isOn ? state : 'off'}
      className={styles['node']}
      data-testid={`logs-node-${name}`}
    >
      <ul>
        {files.map((file) => (
          <FileRow key={file.containerId} file={file} />
        ))}
        {files.length === 0 && <li>{t(isOn ? 'noPods' : 'nodeOff')}</li>}
        {files.length > 0 && moreFiles > 0 && <li>{t('moreFiles', { count: moreFiles })}</li>}
      </ul>
      <Collector node={name} collector={collector} />
    </Machine>
  );
}

function linksOf({ name, files, collector }: LoggingNode, isStoreUp: boolean, isPlaying: boolean): readonly Link[] {
  const isTailed = collector !== undefined && collector.phase !== 'connecting' && collector.isMounted;
  const isSending = isTailed && isStoreUp && !collector.error;
  const link = (from: string, to: string, isOn: boolean): Link => ({ from, to, end: 'arrow', state: isOn ? 'selected' : 'faint' });
  return [
    ...files.flatMap(({ containerId, path }) => [link(containerId, path, true), link(path, name, isTailed)]),
    {
      ...link(name, LOG_ANCHORS.store, isSending),
      isBusy: isSending && !isPlaying,
      ...(collector?.error && { state: 'refused', end: 'cross' }),
    },
  ];
}

function Store({ store, replicas }: Pick<LogPipelineAnswer, 'store' | 'replicas'>): React.JSX.Element {
  const { t } = useTranslation('logging');
  if (!store && replicas === undefined)
    return <ObjectCard size="line" anchor={LOG_ANCHORS.store} name={t('noStore')} isAbsent className={styles['store']} />;
  const state = replicas === 0 ? (store ? 'stopping' : 'stopped') : store ? 'running' : 'unavailable';
  const scale = ['scale', 'statefulset', 'elasticsearch', '-n', 'logging', `--replicas=${replicas === 0 ? 1 : 0}`];
  return (
    <ObjectCard
      anchor={LOG_ANCHORS.store}
      name={t('stage.elasticsearch.title')}
      isAbsent={state !== 'running'}
      className={styles['store']}
      data-testid="logs-store"
      data-state={state}
    >
      <Note tone={state === 'running' ? 'good' : 'bad'}>{t(`store.${state}`)}</Note>
      {store ? <Level label={t('stored')} value={store.storedLines} max={store.limit} /> : <p>{t('volumeKept')}</p>}
      {store && store.deletedLines > 0 && <p data-testid="logs-expired">{t('expired', { count: store.deletedLines })}</p>}
      {replicas !== undefined && (
        <Button small look="outlined" hint={commandLine(scale)} data-no-export data-testid="logs-toggle" onClick={() => runKubectl(scale)}>
          {t(replicas === 0 ? 'start' : 'stop')}
        </Button>
      )}
    </ObjectCard>
  );
}

const STAGES = ['pods', 'files', 'fluentd', 'elasticsearch'] as const;

interface PipelineProps {
  readonly pipeline: LogPipelineAnswer;
  readonly leg: LegUnderWay | undefined;
}

export function Pipeline({ pipeline, leg }: PipelineProps): React.JSX.Element {
  const { t } = useTranslation('logging');
  const { moreNodes, store, replicas } = pipeline;
  const isPlaying = useShown(({ snapshot }) => snapshot !== undefined);
  const isStarting = Boolean(replicas) && (!store || isPlaying);
  const nodes = isStarting ? pipeline.nodes.map(withoutEarlyError) : pipeline.nodes;
  const isPortrait = usePortrait();
  // In portrait, the other nodes' edges to the store would cross the nodes below them.
  const links = nodes.flatMap((node) =>
    linksOf(node, store !== undefined, isPlaying).slice(0, isPortrait && node !== nodes.at(-1) ? -1 : undefined),
  );
  return (
    <Canvas label={t('pipeline')} className={styles['pipeline']} data-testid="logs-pipeline">
      <ol className={styles['stages']}>
        {STAGES.map((stage, index) => (
          <li key={stage}>
            <b>{`${index + 1} ${t(`stage.${stage}.title`)}`}</b>
            <Note>{t(`stage.${stage}.detail`)}</Note>
          </li>
        ))}
      </ol>
      <div className={styles['nodes']}>
        {nodes.map((node) => (
          <NodeRow key={node.name} node={node} />
        ))}
        {nodes.length === 0 && <Note>{t('noNodes')}</Note>}
        {moreNodes > 0 && <Note>{t('moreNodes', { count: moreNodes })}</Note>}
      </div>
      <Store store={store} replicas={replicas} />
      <ObjectCard
        size="line"
        anchor={LOG_ANCHORS.kubectl}
        name="kubectl logs"
        icon={<ComponentIcon component="kubectl" />}
        aside={t('reader')}
        className={styles['reader']}
        data-testid="logs-reader"
      />
      <Edges links={links} />
      {leg && <Transfers leg={leg} />}
    </Canvas>
  );
}
