// Other programs on the user's machine. They can reach nodes and load balancers by IP address, but not cluster-internal names or addresses.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { HOSTS_FILE, addressInHosts } from '#lib/base/hosts-file.ts';
import { isStream } from '#sim/rest/query-options.ts';
import { writeHttp } from '#sim/net/http-text.ts';
import { formatApiResponse, identityOf, plainHttpError, formatApiError, specOf, translateRequest } from '#sim/node/network/api-calls.ts';
import type { Dial, DialResult } from '#sim/wire/network.ts';
import type { DialRecord } from '#sim/linux/history.ts';
import { KubectlError } from '#workstation/kubectl/errors.ts';
import type { RunCommand } from '#workstation/kubectl/messages.ts';
import type { Task } from '#workstation/kubectl/program.ts';
import type { Shell } from '#workstation/kubectl/shell.ts';
import { nodeShell } from '#sim/software/lazy-modules.ts';

const NO_STREAMS = `${DOES_NOT_SIMULATE} watches with curl: use kubectl get --watch\n`;

/** Stands for the terminal's current directory. It is nested, so that a path such as `../a` can be told from an absolute one. */
const FOLDER = '.cwd/.cwd/.cwd/.cwd';
const DEPTH = FOLDER.split('/').length;

function relativeName(path: string): string {
  const parts = path.split('/');
  const shared = parts.findIndex((part) => part !== '.cwd');
  return shared === 0 ? `/${path}` : '../'.repeat(Math.max(0, DEPTH - shared)) + parts.slice(shared).join('/');
}

const isApiServer = ({ servers }: Shell, { host, port }: Dial): boolean => servers.includes(`https://${host}:${port}`);

function* connect({ files }: Shell, dial: Dial): Task<DialResult | undefined> {
  const hosts = files.find(({ name }) => name === HOSTS_FILE)?.text ?? '';
  const answer = yield { type: 'dial', dial: { ...dial, host: addressInHosts(hosts, dial.host) ?? dial.host } };
  return answer.type === 'dialled' ? answer.dialled : undefined;
}

/** Sends an HTTP request to the API server, authenticated by its bearer token. */
function* requestApi({ unixUs }: Shell, { host, asked, secure }: Dial): Task<DialResult> {
  const answeredWith = (text: string): DialResult => ({
    outcome: 'answered',
    name: host,
    addresses: [],
    missing: '',
    secure: secure === true,
    text,
  });
  if (!asked) return answeredWith('');
  if (!secure) return answeredWith(plainHttpError(asked, unixUs));
  const api = translateRequest(asked);
  if (!api.ok) return answeredWith(formatApiError(api, asked, unixUs));
  if (isStream(api.request)) return answeredWith(writeHttp({ status: 501, type: 'text/plain', body: NO_STREAMS }, asked, '', unixUs));
  const answer = yield { type: 'request', request: specOf(api), user: identityOf(asked).credentials };
  return answeredWith(answer.type === 'response' ? formatApiResponse(answer.response, api.presentation, asked, unixUs) : '');
}

/** Runs a program by replaying it from the start after each response, as the nodes' container runtimes do. */
export function* runLocalProgram(program: NonNullable<RunCommand['program']>, args: readonly string[], shell: Shell): Task {
  const startedUnixUs = shell.unixUs;
  const heard = new Map<number, DialRecord>();
  const { runCommand } = nodeShell.get();
  for (;;) {
    const run = runCommand([program, ...args], {
      startUs: 0,
      startedUnixUs,
      folder: `/${FOLDER}`,
      heard,
      interpreter: shell.interpreter,
      listening: () => false,
      isWatched: true,
      record: { untilUs: Infinity },
    });
    if (!run.wanted) {
      // Only sleep takes time of its own; other programs only wait for responses.
      if (program === 'sleep' && run.end) yield { type: 'sleep', us: run.end.atUs };
      for (const { to, text } of run.parts) shell.write(to === 'out' ? 'out' : 'err', text);
      for (const { path, content } of run.files.filter(({ is }) => is === 'file'))
        shell.saved.push({ name: relativeName(path), text: content ?? '' });
      if (run.end && run.end.exitCode !== 0) throw new KubectlError('', { exitCode: run.end.exitCode });
      return;
    }
    const { index, atUs, dial } = run.wanted;
    const askedUnixUs = shell.unixUs;
    const dialled = isApiServer(shell, dial) ? yield* requestApi(shell, dial) : yield* connect(shell, dial);
    if (dialled) heard.set(index, { ...dialled, atUs: atUs + shell.unixUs - askedUnixUs });
  }
}
