// The internal Go form of objects, which only error messages show.
export { internalDiff } from './internal-diff.ts';
export { internalForm, metaForm } from './internal-form.ts';
