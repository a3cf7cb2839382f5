// The parts of the runtime that starting an ordinary container does not need.
export { onSystemCall } from '../os/system-calls.ts';
export { attach, dialAsProcess, exec, onDialled, onProcessDue } from './commands.ts';
export { acceptConnection, dialAsProgram } from './dials.ts';
export { execSync, onExecDone, onExecDue } from './exec-sync.ts';
export { endLogin, logIn, onLoginInput } from './logins.ts';
export { portForward } from './port-forward.ts';
export { readMemory, updateContainerResources } from './resources.ts';
export { endStream, onInput, onStreamDue } from './streams.ts';
