// kubectl version.
import { goYaml } from '#lib/go/yaml.ts';
import { goJson } from '#lib/go/format.ts';
import { getRequest } from '#sim/client/requests.ts';
import type { Command } from '../command.ts';
import { KubectlError } from '../errors.ts';
import { bool, flag } from '../flags.ts';
import { fetch } from '../shell.ts';
import { type KubernetesVersion, gitVersionOf } from '#lib/kubernetes/version.ts';

const clientVersionOf = ({ minor, kubectl }: KubernetesVersion): Readonly<Record<string, string>> & { readonly gitVersion: string } => ({
  major: '1',
  minor: String(minor),
  gitVersion: gitVersionOf({ minor, patch: kubectl.patch }),
  gitCommit: kubectl.gitCommit,
  gitTreeState: 'clean',
  buildDate: kubectl.buildDate,
  goVersion: kubectl.goVersion,
  compiler: 'gc',
  platform: 'linux/amd64',
});

export const version: Command = {
  name: 'version',
  about: 'Print the client and server version information for the current context.',
  flags: [bool('client'), flag('output', 'string', { short: 'o' })],
  *run(shell) {
    const { flags, words } = shell;
    const output = flags.text('output');
    if (words.length > 0 && !flags.on('client')) throw new KubectlError(`extra arguments: [${words.join(' ')}]`);
    if (!['', 'yaml', 'json'].includes(output)) throw new KubectlError("--output must be 'yaml' or 'json'");
    const serverVersion = flags.on('client')
      ? undefined
      : yield* fetch<{ readonly gitVersion: string }>(shell, getRequest({ group: '', version: '', resource: '' }, '', '/version'));

    const clientVersion = clientVersionOf(shell.kubernetes);
    const { kustomizeVersion } = shell.kubernetes.kubectl;
    const all = { clientVersion, kustomizeVersion, ...(serverVersion && { serverVersion }) };
    if (output !== '') return shell.print(output === 'yaml' ? goYaml(all) : goJson(all, 2));
    shell.print(`Client Version: ${clientVersion.gitVersion}\nKustomize Version: ${kustomizeVersion}`);
    if (serverVersion) shell.print(`Server Version: ${serverVersion.gitVersion}`);
  },
};
