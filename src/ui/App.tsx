import { EditorPanel } from './editor/EditorPanel.tsx';
import { panelSlots } from './panels.ts';
import { TooltipProvider } from './shared/Tooltip.tsx';
import { PageBoundary } from './frame/PageBoundary.tsx';
import { AppLayout } from './frame/AppLayout.tsx';

export function App(): React.JSX.Element {
  return (
    <PageBoundary>
      <TooltipProvider>
        <AppLayout places={panelSlots} editor={<EditorPanel />} />
      </TooltipProvider>
    </PageBoundary>
  );
}
