// Commands and streams in containers.
export { onExecDone } from './exec-sync.ts';
export { endStreamsOf } from './streams.ts';
