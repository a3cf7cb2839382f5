import { bool, flag } from '#workstation/kubectl/flags.ts';
import type { Flags } from '#workstation/kubectl/flags.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import { resolveDependencies } from '../chart/dependencies.ts';
import { openChart } from '../chart/open.ts';
import type { HelmCommand, Invocation } from '../command.ts';
import { HelmError } from '../errors.ts';
import { globMatcher } from '../paths.ts';
import { draftOf, renderOrder } from '../release/draft.ts';
import type { Order } from '../release/draft.ts';
import type { Release } from '../release/release.ts';
import { hooksText } from '../release/summary.ts';
import { noCluster } from '../render/cluster.ts';
import { isNotes, splitDocuments, withSource } from '../render/documents.ts';
import { nameAndChart, requireValidName } from './install.ts';
import { OTHER_RELEASE_FLAGS, RELEASE_FLAGS } from './release-flags.ts';

/** With --debug, an invalid document is printed before its error. */
function renderRelease(invocation: Invocation, order: Order): Release {
  const { shell, flags } = invocation;
  let rendered: readonly FileText[] = [];
  try {
    rendered = renderOrder(invocation, order, noCluster(shell.kubernetes));
    return draftOf(invocation, order, rendered).release;
  } catch (error) {
    if (!(error instanceof HelmError)) throw error;
    if (!flags.on('debug')) throw new HelmError(`${error.message}\n\nUse --debug flag to render out invalid YAML`);

    const files = rendered.filter((file) => !isNotes(file) && file.text.trim() !== '');
    shell.print(
      files
        .map(({ name, text }) => withSource(name, text))
        .join('')
        .trim(),
    );
    throw error;
  }
}

function outputOf({ manifest = '', hooks = [] }: Release, flags: Flags): string {
  const shown = hooks.filter(({ events }) => !flags.on('no-hooks') && !(flags.on('skip-tests') && events.includes('test')));
  return `${manifest.trim()}\n${hooksText(shown)}`;
}

/** Returns the documents of the templates that a pattern of --show-only names. */
function documentsFrom(output: string, pattern: string): string {
  const matches = globMatcher(pattern);
  const documents = splitDocuments(output).filter((text) => matches(/^# Source: [^/]+\/(.+)/.exec(text)?.[1] ?? ''));
  if (documents.length === 0) throw new HelmError(`could not find template ${pattern} in chart`);
  return documents.map((text) => `---\n${text}\n`).join('');
}

export const template: HelmCommand = {
  name: 'template',
  about: 'Print the objects of a chart without installing it',
  usage: '[NAME] [CHART]',
  arity: [1, Infinity],
  flags: [...RELEASE_FLAGS, flag('show-only', 'array', { short: 's' }), bool('skip-tests'), bool('is-upgrade'), bool('generate-name', 'g')],
  notSimulated: `${OTHER_RELEASE_FLAGS} api-versions include-crds kube-version name-template output-dir release-name replace validate`,
  run(invocation) {
    const { shell, flags } = invocation;
    const [name, reference] = nameAndChart(invocation, 'release-name');
    const { chart, values } = openChart(invocation, reference);
    requireValidName(shell, name);

    const facts = { name, namespace: shell.namespace, revision: 1, isUpgrade: flags.on('is-upgrade') };
    const output = outputOf(renderRelease(invocation, { chart: resolveDependencies(chart, values), values, release: facts }), flags);
    const patterns = flags.all('show-only');
    shell.write('out', patterns.length === 0 ? output : patterns.map((pattern) => documentsFrom(output, pattern)).join(''));
  },
};
