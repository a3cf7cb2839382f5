// The commands that write or show a chart's files: create, pull and show.
import { goQuote } from '#lib/go/format.ts';
import { goYaml } from '#lib/go/yaml.ts';
import { bool, flag } from '#workstation/kubectl/flags.ts';
import { baseName, cleanPath } from '#lib/shell/paths.ts';
import { VALUES_FILE, filesBelow, loadChart, textOf } from '../chart/chart.ts';
import { LOCATION_FLAGS, REPOSITORY_ACCESS_FLAGS, findStandIn, locateChart } from '../chart/locate.ts';
import { scaffold } from '../charts/scaffold.ts';
import type { HelmCommand } from '../command.ts';
import { HelmError, NotSimulatedError } from '../errors.ts';
import { joinPath } from '../paths.ts';

const CHART_NAME = /^[a-zA-Z0-9._-]+$/;

export const create: HelmCommand = {
  name: 'create',
  about: 'Write the files of a new chart',
  usage: 'NAME',
  arity: [1, 1],
  flags: [],
  notSimulated: 'starter',
  run({ shell, words: [path = ''] }) {
    const name = baseName(path);
    shell.print(`Creating ${path}`);
    if (!CHART_NAME.test(name)) throw new HelmError(`chart name must match the regular expression ${goQuote(CHART_NAME.source)}`);
    if (textOf(shell.files, cleanPath(path)) !== undefined) throw new HelmError(`file ${path} already exists and is not a directory`);

    for (const { name: below, text } of scaffold(name)) {
      const file = joinPath(path, below);
      if (textOf(shell.files, file) !== undefined) shell.printStderr(`WARNING: File ${goQuote(file)} already exists. Overwriting.`);
      shell.saved.push({ name: file, text });
    }
    shell.saved.push({ name: `${joinPath(path, 'charts')}/`, text: '' });
  },
};

export const pull: HelmCommand = {
  name: 'pull',
  aliases: ['fetch'],
  about: "Copy a repository's chart into a folder, with --untar",
  usage: '[chart URL | repo/chartname] [...]',
  arity: [1, Infinity],
  flags: [
    ...LOCATION_FLAGS,
    bool('untar'),
    flag('untardir', 'string', { initial: '.' }),
    flag('destination', 'string', { short: 'd', initial: '.' }),
  ],
  notSimulated: `${REPOSITORY_ACCESS_FLAGS} prov`,
  run(invocation) {
    const { shell, flags, words } = invocation;
    if (!flags.on('untar')) throw new NotSimulatedError("Wheelhouse's helm writes no packed chart. Add --untar.");

    const untarDirectory = flags.text('untardir');
    const parent = untarDirectory.startsWith('/') ? untarDirectory : joinPath(flags.text('destination'), untarDirectory);
    for (const reference of words) {
      const { name, files } = findStandIn(invocation, reference);
      const folder = joinPath(parent, name);
      if (textOf(shell.files, folder) !== undefined || filesBelow(shell.files, folder).length > 0)
        throw new HelmError(`failed to untar: a file or directory with the name ${folder} already exists`);
      shell.saved.push(...files.map((file) => ({ ...file, name: joinPath(folder, file.name) })));
    }
  },
};

const ONE_CHART = { usage: '[CHART]', arity: [1, 1], flags: LOCATION_FLAGS } as const;

export const showChart: HelmCommand = {
  ...ONE_CHART,
  name: 'show chart',
  aliases: ['inspect chart'],
  about: "Show a chart's name, versions and description",
  notSimulated: REPOSITORY_ACCESS_FLAGS,
  run(invocation) {
    const { files } = locateChart(invocation, invocation.words[0] ?? '');
    invocation.shell.print(goYaml(loadChart(files, invocation.behavior).metadata));
  },
};

export const showValues: HelmCommand = {
  ...ONE_CHART,
  name: 'show values',
  aliases: ['inspect values'],
  about: "Show a chart's default values",
  notSimulated: `${REPOSITORY_ACCESS_FLAGS} jsonpath`,
  run(invocation) {
    const { files } = locateChart(invocation, invocation.words[0] ?? '');
    loadChart(files, invocation.behavior);
    const text = textOf(files, VALUES_FILE);
    if (text !== undefined) invocation.shell.print(text);
  },
};
