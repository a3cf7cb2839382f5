// Everything that kubectl does apart from applying.
export { helpOf, rootHelp, rootUsage } from '../help.ts';
export { changedFiles } from './config/view.ts';
export { COMMANDS } from './index.ts';
