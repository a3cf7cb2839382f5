// The code that the API server needs once a cluster has a CustomResourceDefinition.
export { validateDefinition, validateDefinitionStatus } from './definition-rules.ts';
export { unrecognizedFormats } from './formats.ts';
export { customKinds } from './kind.ts';
