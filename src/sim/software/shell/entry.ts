// The entry points of the shell and its programs, which are downloaded on first use.
export { execProblem, promptProgram } from '../images/userland.ts';
export { HELLO_WORLD } from '../images/hello-world.ts';
export { connectToMongo } from '../images/mongo-express.ts';
export { runCommand, signalShell } from './shell.ts';
