// The entry points of the shell and its programs, which are downloaded on first use.
export { execProblem, isInstalled, promptProgram } from '../images/userland.ts';
export { runCommand, signalShell } from './shell.ts';
