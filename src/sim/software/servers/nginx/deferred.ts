// nginx with a configuration of its own.
export { startNginx } from './command.ts';
export { applySite } from './responses.ts';
