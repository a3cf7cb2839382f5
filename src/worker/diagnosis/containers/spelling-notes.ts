// Notes a program or an image that is assumed to exist, although its name is one slip from a well-known one.
import { lookUpImage } from '#lib/catalog/images/lookup.ts';
import { closest } from '#lib/catalog/images/mistakes.ts';
import { mayHaveAnyProgram } from '../../reading/assumptions.ts';
import { imageUse, userImage } from '../../reading/stand-ins.ts';
import { type Details, stringsIn } from '../finding.ts';
import type { ExaminedContainer } from '../storage/mount-causes.ts';

const WELL_KNOWN =
  `python python3 node npm npx yarn java dotnet ruby bundle rails php flask gunicorn uvicorn celery streamlit nginx redis-server
  redis-cli postgres pg_isready mysqld mysqladmin mongod mongosh bash sleep echo curl wget`.split(/\s+/);

/** Real programs that are one slip from a well-known one. */
const LOOKALIKES =
  `ash dash rbash hash bats batch pnpm cnpm pnpx nvm npl javac javap jar jruby cython ipython jython pythonw unicorn bundler
  mysql mysqlx mongo mongos php8 php7 hurl kurl wcurl get fget code noded nodes mode`.split(/\s+/);

/** The first word of each command in a script: `cd /app && exec pyhton app.py` has `cd` and `pyhton`. */
const COMMAND_WORD = /(?:^|[;&|\n])\s*(?:exec\s+)?([\w./-]+)(?=\s|;|$)/g;
const SYSTEM_FOLDER = /^\/(?:usr\/(?:local\/)?)?s?bin\//;

interface Word {
  readonly path: string;
  readonly text: string;
}

/** Keeps the words that are run: the first one, and a shell's script. */
function commandsAmong(words: readonly Word[]): readonly Word[] {
  const isShell = words[0]?.text.endsWith('sh') === true;
  return words.filter((_, index) => index === 0 || (isShell && /^-\w*c$/.test(words[index - 1]?.text ?? '')));
}

function misspelling(word: string): { readonly program: string; readonly meant: string } | undefined {
  const program = word.replace(SYSTEM_FOLDER, '');
  const meant = program.includes('/') ? undefined : closest(program, [...WELL_KNOWN, ...LOOKALIKES]);
  if (meant === undefined || !WELL_KNOWN.includes(meant)) return undefined;

  // Too many words differ from a short name in their first letter alone.
  return meant.length > 4 || program[0]?.toLowerCase() === meant[0] ? { program, meant } : undefined;
}

export function programSpellingNotes({ cluster, pod, container, at }: ExaminedContainer): readonly Details[] {
  if (!mayHaveAnyProgram(cluster.kernel, pod, container.name)) return [];

  const probes = (['startupProbe', 'readinessProbe', 'livenessProbe'] as const).map((probe) =>
    stringsIn(container[probe]?.exec?.command, `${probe}.exec.command`),
  );
  const ownCommand = [...stringsIn(container.command, 'command'), ...stringsIn(container.args, 'args')];

  return [ownCommand, ...probes].flatMap(commandsAmong).flatMap(({ path, text }): readonly Details[] => {
    const [params] = [...text.matchAll(COMMAND_WORD)].flatMap(([, word = '']) => misspelling(word) ?? []);
    if (!params) return [];
    const isOneWord = !/\s/.test(text);
    return [
      {
        cause: { code: 'commandMisspelt', params },
        fields: [at(path)],
        ...(isOneWord && { fix: text.replace(params.program, params.meant) }),
      },
    ];
  });
}

export function imageSpellingNotes({ cluster: { kernel }, container: { image = '' }, at }: ExaminedContainer): readonly Details[] {
  const found = lookUpImage(image);
  const meant = 'mistake' in found && found.mayExist ? found.suggestion : undefined;
  if (meant === undefined || !imageUse(kernel, image).standIn || userImage(kernel, image)) return [];
  return [{ cause: { code: 'imageSimilar', params: { image, meant } }, fields: [at('image')] }];
}
