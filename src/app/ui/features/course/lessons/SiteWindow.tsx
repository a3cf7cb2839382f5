// The window of the site's visitors. It stands beside the caption while the open view has none of its own.
import { useAnswer } from '#app/ui/actions/useAnswer.ts';
import { VisitorWindow } from '#app/ui/diagram/VisitorWindow.tsx';
import { useViewDrawsWindow } from '#app/ui/diagram/drawn-windows.ts';
import styles from './SiteWindow.module.css';

const SITE_SERVICE = 'services/default/site';

export function SiteWindow(): React.ReactNode {
  const isInView = useViewDrawsWindow();
  const traffic = useAnswer(isInView ? undefined : { type: 'traffic' });
  const log = traffic?.visitors.find(({ target }) => target === SITE_SERVICE)?.log;
  if (isInView || !log) return null;

  return (
    <div className={styles['siteWindow']} data-testid="site-window">
      <VisitorWindow log={log} size="compact" isOutsideView />
    </div>
  );
}
