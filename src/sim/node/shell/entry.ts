// The entry points of the shell and its programs, which are downloaded on first use.
export { execProblem, promptProgram } from '../images/userland.ts';
export { HELLO_WORLD } from '../process/hello-world.ts';
export { connectToMongo } from '../process/mongo-express.ts';
export { runCommand, signalShell } from './shell.ts';
