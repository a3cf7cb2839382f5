import i18next from 'i18next';
import { useTranslation } from 'react-i18next';
import { LOGGING } from '#lib/catalog/addons/logging.ts';
import en from '#app/i18n/en/logging.ts';
import chinese from '#app/i18n/zh-CN/logging.ts';
import { useWorld } from '#app/state/store.ts';
import { useViews } from '#app/state/views.ts';
import { pipelineStatus } from '#app/scenes/logs/status.ts';
import { installAddon, openManifest, useAddonState } from '#app/ui/actions/addons.ts';
import { useAnswer } from '#app/ui/actions/useAnswer.ts';
import { useSectionLeg } from '#app/ui/diagram/useSectionLeg.ts';
import { Button } from '#app/ui/kit/Button.tsx';
import { runCommandLine, runKubectl } from '#app/ui/actions/objects.ts';
import styles from './Logs.module.css';
import { Pipeline } from './Pipeline.tsx';
import { Search } from './Search.tsx';

i18next.addResourceBundle('en', 'logging', en);
i18next.addResourceBundle('zh-CN', 'logging', chinese);

/** Containers print without any message being sent, so the section also refreshes at this interval of virtual time. */
const REFRESH_US = 1_000_000;
const WAIT_SECONDS = 30;

function runExample(): void {
  if (LOGGING.example) runKubectl(['apply', '-f', openManifest(LOGGING.example)]);
}

/** The way of a log line from a pod to Elasticsearch, and a search over the stored lines. */
export function LogsSection(): React.JSX.Element | null {
  const { t } = useTranslation('logging');
  const showSystem = useViews((state) => state.showSystem);
  const tick = useWorld(({ model }) => Math.floor(model.nowUs / REFRESH_US));
  const asked = useAnswer({ type: 'logPipeline', showSystem }, true, tick);
  const { answer: pipeline = asked, leg } = useSectionLeg('logPipeline');
  const isInstalled = useAddonState(LOGGING) !== 'absent';
  if (!pipeline) return null;
  const status = pipelineStatus(pipeline, isInstalled);
  const { buffered, dropped } = pipeline.totals;
  return (
    <div className={styles['view']} data-testid="logs-view" data-status={status}>
      <div className={styles['header']}>
        <p data-testid="logs-caption">{t(`status.${status}`, { count: buffered })}</p>
        <div className={styles['actions']} data-no-export>
          {pipeline.nodes.every(({ files }) => files.length === 0) && (
            <Button small look="outlined" data-testid="logs-example" onClick={runExample}>
              {t('example')}
            </Button>
          )}
          {isInstalled ? (
            <Button
              small
              look="outlined"
              hint={`sleep ${WAIT_SECONDS}`}
              data-testid="logs-wait"
              onClick={() => runCommandLine(`sleep ${WAIT_SECONDS}`)}
            >
              {t('wait', { seconds: WAIT_SECONDS })}
            </Button>
          ) : (
            <Button small look="primary" data-testid="logs-install" onClick={() => installAddon(LOGGING)}>
              {t('install')}
            </Button>
          )}
        </div>
      </div>
      <Pipeline pipeline={pipeline} leg={leg} />
      {dropped > 0 && (
        <p className={styles['loss']} data-testid="logs-dropped">
          {t('droppedInAll', { count: dropped })}
        </p>
      )}
      <Search pod={pipeline.store?.pod} isAbsent={pipeline.replicas === undefined} tick={tick} />
    </div>
  );
}
