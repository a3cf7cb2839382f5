// The programs beside kubectl.
export { docker } from './docker.ts';
export { runLocalProgram } from './local-programs.ts';
export { isInteractive, ssh } from './ssh.ts';
