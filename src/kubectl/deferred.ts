// The output formats and Kustomize, which applying a file does not need.
export { inGoFieldOrder } from './go-field-order.ts';
export { buildKustomization } from './kustomize/build.ts';
export { printerOf } from './printers.ts';
