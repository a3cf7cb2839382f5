// The `wheelhouse` command of the installed package.
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { readPort, reportError } from './cli-errors.ts';
import { exportSite } from './export-site.ts';
import { filesForFlags } from './download-source.ts';
import { openBrowser } from './open-browser.ts';
import { UsageError } from './users.ts';

const DEFAULT_PORT = '5180';
const HELP = { help: { type: 'boolean', short: 'h' } } as const;
const DOWNLOADS = { 'no-fetch': { type: 'boolean' }, mirror: { type: 'string' } } as const;

const USAGE = `Usage:
  wheelhouse [--port N] [--host ADDRESS] [--no-open] [--no-fetch | --mirror URL]
      Serve the page, and the bridge that connects kubectl on this machine to it.
      --port ${DEFAULT_PORT}        port to listen on; 0 picks a free port
      --host 127.0.0.1   address to listen on; 0.0.0.0 shares the page with your network
      --no-open          do not open a browser
      --no-fetch         do not let the page download manifests from GitHub
      --mirror URL       download them from this mirror of raw.githubusercontent.com

  wheelhouse serve [OPTIONS]
      Serve a simulated cluster to real clients, without the page. See wheelhouse serve --help.

  wheelhouse watch --server URL [OPTIONS]
      Show a real cluster, live and read-only, through kubectl proxy. See wheelhouse watch --help.

  wheelhouse kubectl [--state FILE] [--kubeconfig FILE] ARGS...
      Run one command of the built-in kubectl against a new simulated cluster.

  wheelhouse helm ARGS...
      Run one command of the built-in helm against a new simulated cluster.

  wheelhouse check [--json] FILE...
      Validate lesson files and solve them, or rehearse sheets in Markdown, without a browser.

  wheelhouse trial [--json] PATH
      Apply a project and put it through failures. See wheelhouse trial --help.

  wheelhouse mark [OPTIONS] PATH...
      Mark the hand-ins or projects in files, folders and ZIP archives. See wheelhouse mark --help.

  wheelhouse export DIR [--no-fetch | --mirror URL]
      Write the page to DIR as a static site.

  wheelhouse export --one-file FILE [--no-fetch | --mirror URL]
      Write the page as one HTML file, which opens from a disk.

  wheelhouse --version`;

const EXPORT_USAGE = `Usage: wheelhouse export DIR [--no-fetch | --mirror URL]
       wheelhouse export --one-file FILE [--no-fetch | --mirror URL]

Writes the page to DIR as a static site that works under any path of any web server.
DIR is created if needed. An earlier export is updated, and no other file is overwritten.
With --one-file, it writes one HTML file, which opens from a disk or from any web server.
With --no-fetch, the page cannot download manifests from GitHub. With --mirror, it downloads them from that address.`;

async function runExport(args: string[], packageRoot: string): Promise<void> {
  const options = { ...HELP, ...DOWNLOADS, 'one-file': { type: 'boolean' } } as const;
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  if (values.help) return console.log(EXPORT_USAGE);

  const [target, ...extra] = positionals;
  const expected = values['one-file'] ? 'one file: wheelhouse export --one-file wheelhouse.html' : 'one directory: wheelhouse export DIR';
  if (!target || extra.length > 0) throw new UsageError(`expected ${expected}`);

  const site = join(packageRoot, 'dist');
  const replaced = filesForFlags(site, values);
  if (values['one-file']) {
    const bytes = await (await import('./export-one-file.ts')).exportOneFile(site, target, replaced);
    return console.log(`Wrote ${resolve(target)} (${(bytes / 1e6).toFixed(1)} MB). Open it in a browser, or hand it out.`);
  }

  const count = exportSite(site, target, replaced);
  console.log(`Wrote ${count} files to ${resolve(target)}. Upload them to any web server.`);
}

async function runPage(args: string[], packageRoot: string): Promise<void> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      ...HELP,
      ...DOWNLOADS,
      version: { type: 'boolean', short: 'v' },
      port: { type: 'string', default: DEFAULT_PORT },
      host: { type: 'string', default: '127.0.0.1' },
      'no-open': { type: 'boolean' },
    },
  });
  const [word] = positionals;
  if (values.help || word === 'help') return console.log(USAGE);
  if (values.version)
    return console.log((JSON.parse(readFileSync(join(packageRoot, 'package.json'), 'utf8')) as { version: string }).version);
  if (word !== undefined)
    throw new UsageError(
      `unexpected argument "${word}": the first argument may be serve, watch, kubectl, helm, check, trial, mark or export`,
    );
  if (values.host.trim() === '') throw new UsageError('--host: expected an address, such as 127.0.0.1 or 0.0.0.0');
  const port = readPort(values.port);
  const { servePage } = await import('./page-server.ts');
  const site = join(packageRoot, 'dist');
  const replaced = filesForFlags(site, values);
  const { localUrl, networkUrls } = await servePage({ site, port, host: values.host, replaced });
  console.log(`Wheelhouse on ${localUrl}`);
  for (const url of networkUrls) console.log(`On your network: ${url}`);
  console.log(`From this machine only: kubectl --server ${localUrl}cluster get nodes\nPress Ctrl+C to stop.`);
  if (!values['no-open']) openBrowser(localUrl);
}

const PROGRAMS = { serve: () => import('./serve-cli.ts'), kubectl: () => import('./kubectl-cli.ts'), helm: () => import('./helm-cli.ts') };

export async function main(packageRoot: string): Promise<void> {
  const [command, ...args] = process.argv.slice(2);
  try {
    if (command === 'serve' || command === 'kubectl' || command === 'helm') {
      // These subcommands are separate programs that read process.argv when imported.
      process.argv.splice(2, 1);
      await PROGRAMS[command]();
    } else if (command === 'export') await runExport(args, packageRoot);
    else if (command === 'watch') await (await import('./watch/watch-cli.ts')).runWatch(args, join(packageRoot, 'dist'));
    else if (command === 'check') process.exitCode = await (await import('./check-lesson.ts')).checkLessons(args);
    else if (command === 'mark') process.exitCode = await (await import('./mark-cli.ts')).markHandIns(args);
    else if (command === 'trial') process.exitCode = await (await import('./trial-cli.ts')).runTrials(args);
    else await runPage(process.argv.slice(2), packageRoot);
  } catch (error) {
    reportError(error, command === 'watch' || command === 'mark' || command === 'trial' ? `wheelhouse ${command}` : 'wheelhouse');
  }
}
