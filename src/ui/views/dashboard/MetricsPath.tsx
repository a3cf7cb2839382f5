// Draws the way that metrics take: kubelets, metrics-server, the API server, and its clients.
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { METRICS_SERVER_ADDON } from '../../../catalog/addons/monitoring.ts';
import type { MetricsPath as Path } from '../../../protocol/dashboard.ts';
import { useWorld } from '../../../state/store.ts';
import { installAddon } from '../../actions/addons.ts';
import { Button } from '../../kit/Button.tsx';
import { runKubectl } from '../../actions/objects.ts';
import styles from './Monitoring.module.css';

interface StationProps {
  readonly name: string;
  readonly isBroken: boolean;
  readonly children: ReactNode;
}

function Station({ name, isBroken, children }: StationProps): React.JSX.Element {
  return (
    <div className={styles['station']} data-broken={isBroken || undefined}>
      <b>{name}</b>
      {children}
    </div>
  );
}

function Arrow({ label, isBroken }: { readonly label: string; readonly isBroken: boolean }): React.JSX.Element {
  return (
    <div className={styles['arrow']} data-broken={isBroken || undefined}>
      <span>{label}</span>
    </div>
  );
}

interface MetricsPathProps {
  readonly path: Path;
  /** The arguments of the `kubectl top` command that matches the table. */
  readonly top: readonly string[];
}

export function MetricsPath({
  path: { isInstalled, isServed, kubelets, scrapedUs, autoscalers },
  top,
}: MetricsPathProps): React.JSX.Element {
  const { t } = useTranslation('dashboard');
  const seconds = useWorld(({ model }) => Math.max(0, Math.round((model.nowUs - (scrapedUs ?? 0)) / 1e6)));
  const readings = autoscalers.map(({ name, targets }) => `${name} · ${targets}`);
  const isSilent = scrapedUs !== undefined && kubelets.answered < kubelets.total;
  return (
    <figure className={styles['path']} aria-label={t('path.label')} data-testid="metrics-path" data-diagram>
      <Station name="kubelet" isBroken={isSilent}>
        <span>{isSilent ? t('path.someKubelets', { ...kubelets }) : t('path.kubelets')}</span>
      </Station>
      <Arrow label={t('path.scrape')} isBroken={!isInstalled} />
      <Station name="metrics-server" isBroken={!isInstalled}>
        {isInstalled ? (
          <span>{scrapedUs === undefined ? t('path.noScrape') : t('path.scraped', { seconds })}</span>
        ) : (
          <Button small look="primary" data-testid="metrics-install" onClick={() => installAddon(METRICS_SERVER_ADDON)}>
            {t('path.install')}
          </Button>
        )}
      </Station>
      <Arrow label="metrics.k8s.io" isBroken={!isInstalled || !isServed} />
      <Station name="API server" isBroken={!isServed}>
        <span>{t(isServed ? 'path.api' : 'path.noApi')}</span>
      </Station>
      <ul className={styles['readers']} data-broken={!isInstalled || !isServed || undefined}>
        <li>
          <div title={readings.join('\n')}>
            <b>{t('path.autoscaler')}</b> {readings[0] ?? t('path.noAutoscaler')}
            {readings.length > 1 && ` +${readings.length - 1}`}
          </div>
        </li>
        <li>
          <button type="button" title={t('path.run')} data-testid="metrics-top" onClick={() => runKubectl(top)}>
            <b>kubectl top</b> <u>{t('path.runShort')}</u>
          </button>
        </li>
        <li>
          <div>
            <b>Dashboard</b> {t('path.charts')}
          </div>
        </li>
      </ul>
    </figure>
  );
}
