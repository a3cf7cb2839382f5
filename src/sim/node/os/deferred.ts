// Signals, which no process of an ordinary pod receives until it is stopped.
export { exitTask } from './signals.ts';
