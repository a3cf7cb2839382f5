// Serves and prints custom resources.
export { tableOfKind } from './columns.ts';
export { customKinds } from './kind.ts';
