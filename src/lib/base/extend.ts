/**
 * Copies `object` with added or replaced members. Use it instead of spread on hot paths: in older V8 a spread of a spread gets its own
 * hidden class, which costs up to 2 µs and slows all later reads. `node --log-ic` and `--log-maps` find such places.
 */
export function extend<T extends object, M extends object>(object: T, members: M): T & M {
  return Object.assign({}, object, members);
}
