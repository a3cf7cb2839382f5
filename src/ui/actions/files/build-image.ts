// The editor's action for a Dockerfile.
import { quote } from '../../../shell/tokens.ts';
import { showTerminal } from '../layout.ts';
import { start } from '../terminal/session.ts';

/** Builds in the Dockerfile's folder. The command runs in the terminal, where it can be recalled with another tag. */
export function buildImage(name: string): void {
  const folder = name.slice(0, Math.max(0, name.lastIndexOf('/'))) || '.';
  const file = /(?:^|\/)Dockerfile$/.test(name) ? [] : ['-f', name];
  showTerminal(true);
  start(['docker', 'build', '-t', 'student/app:v1', ...file, folder].map(quote).join(' '));
}
