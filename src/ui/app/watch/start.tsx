// Starts the page of `wheelhouse watch`.
import '@fontsource-variable/inter/wght.css';
import '@fontsource-variable/jetbrains-mono/wght.css';
import '../../kit/tokens.css';
import '../../kit/base.css';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { showView } from '../../../state/views.ts';
import { connectToWatch } from '../../../state/watch-client.ts';
import { startPreferences } from '../../kit/preferences.ts';

export async function startWatchPage(root: HTMLElement): Promise<void> {
  connectToWatch();
  showView(new URLSearchParams(globalThis.location.search).get('view') === 'flow' ? 'flow' : 'apps');
  await startPreferences();
  // The page's texts can be added only after i18next has started.
  const { WatchPage } = await import('./WatchPage.tsx');
  createRoot(root).render(
    <StrictMode>
      <WatchPage />
    </StrictMode>,
  );
}
