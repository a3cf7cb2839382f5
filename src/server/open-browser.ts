import { spawn } from 'node:child_process';

const OPENERS: Partial<Record<NodeJS.Platform, string>> = { darwin: 'open', win32: 'explorer.exe' };

/** Opens a URL with the program in $BROWSER, or else in the default browser. `BROWSER=none` opens nothing. */
export function openBrowser(url: string): void {
  const program = process.env['BROWSER'] || (OPENERS[process.platform] ?? 'xdg-open');
  if (program === 'none') return;
  spawn(program, [url], { stdio: 'ignore', detached: true })
    .on('error', () => console.error(`Could not start a browser. Open ${url} yourself.`))
    .unref();
}
