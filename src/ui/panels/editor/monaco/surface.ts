// Tells a story's marks where Monaco's lines are.
import type { TextSurface } from '../story/textSurface.ts';
import type { monaco } from './setup.ts';

export function surfaceOf(editor: monaco.editor.IStandaloneCodeEditor): TextSurface {
  return {
    element: editor.getContainerDomNode(),
    boxOf(line) {
      const model = editor.getModel();
      if (!model) return { top: 0, bottom: 0, end: 0 };
      const lineNumber = Math.min(line, model.getLineCount());
      return {
        top: editor.getTopForLineNumber(lineNumber) - editor.getScrollTop(),
        bottom: editor.getBottomForLineNumber(lineNumber) - editor.getScrollTop(),
        end: editor.getScrolledVisiblePosition({ lineNumber, column: model.getLineMaxColumn(lineNumber) })?.left ?? 0,
      };
    },
    scrollBy(px) {
      // Monaco may not have noticed yet that its height has changed.
      editor.layout();
      editor.setScrollTop(editor.getScrollTop() + px);
    },
    onMove(listener) {
      const subscriptions = [
        editor.onDidScrollChange(listener),
        editor.onDidContentSizeChange(listener),
        editor.onDidChangeModel(listener),
      ];
      return () => subscriptions.forEach((each) => each.dispose());
    },
  };
}
