import { EditorPanel } from '../panels/editor/EditorPanel.tsx';
import { panelSlots } from './panels.ts';
import { TooltipProvider } from '../kit/Tooltip.tsx';
import { PageBoundary } from './PageBoundary.tsx';
import { AppLayout } from './AppLayout.tsx';

export function App(): React.JSX.Element {
  return (
    <PageBoundary>
      <TooltipProvider>
        <AppLayout places={panelSlots} editor={<EditorPanel />} />
      </TooltipProvider>
    </PageBoundary>
  );
}
