/**
 * Stops the simulation when something that must hold does not: a bug here, never a user's mistake.
 * @param message put together even when all is well, so a constant on hot paths
 */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new Error(`assertion failed: ${message}`);
}

/** For the default branch of an exhaustive switch. */
export function unreachable(value: never): never {
  throw new Error(`unreachable: ${JSON.stringify(value)}`);
}
