// Explains a well-known server that refuses its command line or its file, or that has gone to the background.
import { pulledImage } from '#lib/catalog/images/registry.ts';
import { classifyMessage } from '#lib/kubernetes/messages/classify.ts';
import type { FieldName } from '#protocol/diagnosis.ts';
import { latestRun } from '../../reading/latest-run.ts';
import type { Details } from '../finding.ts';
import { type ExaminedContainer, mountedFileCause, mountedFiles, mountedText, originOfFile } from '../storage/mount-causes.ts';

/** The option that keeps a server in the foreground, by the software of its image. */
const FOREGROUND_SETTINGS: Readonly<Record<string, string>> = {
  redis: 'daemonize no',
  busybox: 'httpd -f',
  nginx: 'nginx -g "daemon off;"',
};

/** Names `args` or `command`, whichever has a text. */
function fieldWithText({ container: { command, args }, at }: ExaminedContainer, text: string): FieldName {
  if (args?.some((word) => word.includes(text))) return at('args');
  return at(command ? 'command' : args ? 'args' : 'image');
}

/** Names the first line of a mounted file that passes a test. */
function fieldsOfLine(failed: ExaminedContainer, isMeant: (line: string) => boolean): readonly FieldName[] | undefined {
  for (const path of mountedFiles(failed)) {
    const line = (mountedText(failed, path) ?? '').split('\n').findIndex((text) => isMeant(text.trim()));
    const [file, ...others] = originOfFile(failed, path);
    if (file && line >= 0) return [{ ...file, line }, ...others];
  }
  return undefined;
}

export function backgroundCause(failed: ExaminedContainer): Details | undefined {
  const { cluster, pod, container } = failed;
  const run = latestRun(cluster.kernel, pod, container.name);
  if (!run?.plan.leavesServer) return undefined;

  const { software = '' } = pulledImage(run.config.baseImage ?? run.config.image);
  const isSentByShell = [...run.config.command, ...run.config.args].some((word) => /[^&>]&(?![&>])/.test(word));
  const setting = (isSentByShell ? undefined : FOREGROUND_SETTINGS[software]) ?? 'exec PROGRAM';
  const fields = fieldsOfLine(failed, (line) => /^daemonize\s+"?yes/i.test(line)) ?? [fieldWithText(failed, 'daemon')];
  return { cause: { code: 'commandBackground', params: { setting } }, fields };
}

function missingFileCause(failed: ExaminedContainer, path: string): Details {
  const { command = [], args = [] } = failed.container;
  const name = path.slice(path.lastIndexOf('/') + 1);
  // PostgreSQL looks for its own file in a data directory that the entrypoint has not set up.
  const isNamed = [...command, ...args].some((word) => word.includes(name));
  if (!isNamed && name === 'postgresql.conf') return skippedEntrypointCause(failed);

  const ofMount = mountedFileCause(failed, path, undefined);
  return ofMount ?? { cause: { code: 'processFile', params: { path } }, fields: [fieldWithText(failed, name)] };
}

function skippedEntrypointCause(failed: ExaminedContainer): Details {
  return { cause: { code: 'commandSkipsEntrypoint', params: {} }, fields: [fieldWithText(failed, 'postgres')] };
}

export function serverCause(failed: ExaminedContainer, logLines: readonly string[]): Details | undefined {
  const known = classifyMessage('log', logLines.join('\n'));
  switch (known?.code) {
    case 'rootServer':
    case 'noDataDirectory':
      return skippedEntrypointCause(failed);
    case 'noSettingsFile':
      return missingFileCause(failed, known.params.path);
    case 'refusedSetting': {
      const { setting, reason } = known.params;
      // The value may be a password.
      const [name = ''] = setting.split(' ');
      const fields = fieldsOfLine(failed, (line) => line === setting) ?? [fieldWithText(failed, name)];
      return { cause: { code: 'processSetting', params: { setting: name, reason } }, fields };
    }
    default:
      return undefined;
  }
}
