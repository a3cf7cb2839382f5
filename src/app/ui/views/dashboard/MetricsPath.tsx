// Draws the way that metrics take: kubelets, metrics-server, the API server, and its clients.
import { useTranslation } from 'react-i18next';
import { METRICS_SERVER_ADDON } from '#lib/catalog/addons/monitoring.ts';
import type { MetricsPath as Path } from '#protocol/dashboard.ts';
import { useWorld } from '#app/state/store.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { installAddon } from '../../actions/addons.ts';
import { Button } from '../../kit/Button.tsx';
import { runKubectl } from '../../actions/objects.ts';
import { Note, ObjectCard } from '../../diagram/Card.tsx';
import { Edges, type Link } from '../../diagram/Edge.tsx';
import { Transfers } from '../../diagram/Transfers.tsx';
import type { LegUnderWay } from '../../diagram/useSectionLeg.ts';
import { usePortrait } from '../../kit/portrait.ts';
import { ComponentIcon, KindIcon } from '../../diagram/icons.tsx';
import styles from './Monitoring.module.css';

interface MetricsPathProps {
  readonly path: Path;
  /** The arguments of the `kubectl top` command that matches the table. */
  readonly top: readonly string[];
  readonly leg: LegUnderWay | undefined;
}

function link(from: string, to: string, works: boolean, label?: string): Link {
  return { from, to, label, end: 'arrow', state: works ? 'selected' : 'faint' };
}

export function MetricsPath({
  path: { isInstalled, isServed, kubelets, scrapedUs, autoscalers },
  top,
  leg,
}: MetricsPathProps): React.JSX.Element {
  const { t } = useTranslation(['dashboard', 'stage']);
  const canAct = useViewRules((rules) => rules.canAct);
  const seconds = useWorld(({ model }) => Math.max(0, Math.round((model.nowUs - (scrapedUs ?? 0)) / 1e6)));
  const readings = autoscalers.map(({ name, targets }) => `${name} · ${targets}`);
  const isSilent = scrapedUs !== undefined && kubelets.answered < kubelets.total;
  const isPortrait = usePortrait();
  const works = isInstalled && isServed;
  const links = [
    link('kubelet', 'server', isInstalled, isPortrait ? undefined : t('path.scrape')),
    link('server', 'api', works, isPortrait ? undefined : 'metrics.k8s.io'),
    ...(isPortrait ? ['autoscaler'] : ['autoscaler', 'top', 'charts']).map((reader) => link('api', reader, works)),
  ];
  const autoscaler = `${readings[0] ?? t('path.noAutoscaler')}${readings.length > 1 ? ` +${readings.length - 1}` : ''}`;
  return (
    <figure className={styles['path']} aria-label={t('path.label')} data-testid="metrics-path" data-diagram>
      <ObjectCard size="line" anchor="kubelet" data-testid="metrics-kubelet" name="kubelet" icon={<ComponentIcon component="kubelet" />}>
        <Note tone={isSilent ? 'bad' : undefined}>{isSilent ? t('path.someKubelets', { ...kubelets }) : t('path.kubelets')}</Note>
      </ObjectCard>
      <ObjectCard size="line" anchor="server" data-testid="metrics-server" name="metrics-server" isAbsent={!isInstalled}>
        {isInstalled ? (
          <Note>{scrapedUs === undefined ? t('path.noScrape') : t('path.scraped', { seconds })}</Note>
        ) : (
          <Button small look="primary" data-testid="metrics-install" data-no-export onClick={() => installAddon(METRICS_SERVER_ADDON)}>
            {t('path.install')}
          </Button>
        )}
      </ObjectCard>
      <ObjectCard
        size="line"
        anchor="api"
        data-testid="metrics-api"
        icon={<ComponentIcon component="apiserver" />}
        name={t('stage:name.kube-apiserver')}
        isAbsent={!isServed}
      >
        <Note>{t(isServed ? 'path.api' : 'path.noApi')}</Note>
      </ObjectCard>
      <div className={styles['readers']}>
        <ObjectCard
          size="line"
          anchor="autoscaler"
          data-testid="metrics-autoscaler"
          icon={<KindIcon kind="HorizontalPodAutoscaler" />}
          name={t('path.autoscaler')}
          aside={autoscaler}
          title={readings.join('\n')}
        />
        <ObjectCard
          size="line"
          anchor="top"
          name="kubectl top"
          icon={<ComponentIcon component="kubectl" />}
          aside={<u data-no-export>{t('path.runShort')}</u>}
          title={t('path.run')}
          data-testid="metrics-top"
          onSelect={canAct ? () => runKubectl(top) : undefined}
        />
        <ObjectCard size="line" anchor="charts" name="Dashboard" aside={t('path.charts')} />
      </div>
      <Edges links={links} />
      {leg && <Transfers leg={leg} />}
    </figure>
  );
}
