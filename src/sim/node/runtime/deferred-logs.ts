// The logs that servers write, which are computed when they are read.
export { serverLogLines } from './server-log.ts';
