import { goQuote } from '#lib/go/format.ts';
import { bool } from '#workstation/kubectl/flags.ts';
import type { HelmCommand } from '../command.ts';
import { HELM_VERSION, buildInfoOf } from '../version.ts';

export const version: HelmCommand = {
  name: 'version',
  about: 'Show the version of helm',
  usage: '',
  arity: [0, 0],
  flags: [bool('short')],
  notSimulated: 'template',
  run({ shell, flags }) {
    const fields = Object.entries(buildInfoOf(shell.kubernetes)).map(([name, value]) => `${name}:${goQuote(value)}`);
    shell.print(flags.on('short') ? HELM_VERSION : `version.BuildInfo{${fields.join(', ')}}`);
  },
};
