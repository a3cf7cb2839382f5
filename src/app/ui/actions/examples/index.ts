import type { ExampleKind } from '#app/explainers/examples/example.ts';
import { reportFailure } from '../files/actions.ts';

/** Opens an example and shows it. The examples and the code that opens them are downloaded on first use. */
export function openExample(id: string, kind: ExampleKind = 'file'): void {
  import('./open.ts').then(({ openChosenExample }) => openChosenExample(kind, id)).catch(reportFailure);
}
