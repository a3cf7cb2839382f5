import { EditorPanel } from './editor/EditorPanel.tsx';
import { places } from './places.ts';
import { TooltipProvider } from './shared/Tooltip.tsx';
import { PageBoundary } from './frame/PageBoundary.tsx';
import { Shell } from './frame/Shell.tsx';

export function App(): React.JSX.Element {
  return (
    <PageBoundary>
      <TooltipProvider>
        <Shell places={places} editor={<EditorPanel />} />
      </TooltipProvider>
    </PageBoundary>
  );
}
