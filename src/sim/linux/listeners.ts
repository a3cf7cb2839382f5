// The addresses on which a process listens.
import type { ServerSetup } from '../wire/servers.ts';

export function isLoopbackAddress(address: string): boolean {
  return /^(?:localhost|127\.\d+\.\d+\.\d+|::1|\[::1\])$/.test(address);
}

/** Whether a port refuses connections from outside its network namespace. */
export function isLoopbackOnly({ loopback }: ServerSetup, port: number): boolean {
  return loopback === 'all' || loopback?.includes(port) === true;
}
