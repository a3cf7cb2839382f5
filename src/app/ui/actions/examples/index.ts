import { reportFailure } from '../files/actions.ts';

/** Opens a ready file and shows the editor. The examples and the code that opens them are downloaded on first use. */
export function openExample(id: string): void {
  import('./open.ts').then(({ openChosenExample }) => openChosenExample('file', id)).catch(reportFailure);
}
