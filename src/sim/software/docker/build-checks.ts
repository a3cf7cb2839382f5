// The parts of a Dockerfile that the builder accepts. Each is simulated, harmless here, or reported as not simulated.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import type { BuiltImage } from '../../wire/built-image.ts';
import type { Variable } from '../../wire/cri.ts';
import { absolute } from '../../linux/files.ts';
import { buildError, parseError } from './dockerfile.ts';
import type { Instruction } from './dockerfile.ts';

/** `simulated` includes what has no effect on a real build either. A pattern matches the simulated values, and the others are reported. */
type Support = 'simulated' | 'reported' | RegExp;

const COPY_FLAGS = { chown: 'simulated', chmod: 'simulated', exclude: 'simulated', link: 'simulated' } as const;

/** Every instruction, with every flag that it has. build-copy.ts reports the downloads and archives of ADD. */
export const INSTRUCTIONS: Readonly<Record<Instruction['keyword'], readonly [Support, flags?: Readonly<Record<string, Support>>]>> = {
  FROM: ['simulated', { platform: /^(?:linux\/)?(?:amd64|x86_64)$/ }],
  RUN: ['simulated', { mount: /^(?!.*\btype=ssh\b)/, network: /^default$/, security: /^sandbox$/, device: 'reported' }],
  COPY: ['simulated', { ...COPY_FLAGS, from: 'simulated', parents: 'simulated' }],
  ADD: ['simulated', { ...COPY_FLAGS, checksum: 'reported', 'keep-git-dir': 'reported', unpack: 'reported' }],
  ENV: ['simulated'],
  ARG: ['simulated'],
  WORKDIR: ['simulated'],
  USER: ['simulated'],
  EXPOSE: ['simulated'],
  LABEL: ['simulated'],
  MAINTAINER: ['simulated'],
  CMD: ['simulated'],
  ENTRYPOINT: ['simulated'],
  SHELL: ['simulated'],
  ONBUILD: ['simulated'],
  VOLUME: ['simulated'],
  STOPSIGNAL: [/^(?:(?:SIG)?TERM|15)$/i],
  HEALTHCHECK: [
    /^NONE$/i,
    { interval: 'simulated', timeout: 'simulated', 'start-period': 'simulated', 'start-interval': 'simulated', retries: 'simulated' },
  ],
};

const USE_PROBES = ' Kubernetes ignores it too, and uses the probes in the pod.';
/** The shell substitutes the variables in these. */
const SHELL_KEYWORDS = /^(?:RUN|CMD|ENTRYPOINT|HEALTHCHECK|ONBUILD|SHELL|MAINTAINER)$/;

/** The arguments that every build has before its first FROM. */
export const PLATFORM_ARGS: readonly Variable[] = ['BUILD', 'TARGET'].flatMap((side) =>
  Object.entries({ PLATFORM: 'linux/amd64', OS: 'linux', ARCH: 'amd64', VARIANT: '' }).map(([name, value]) => ({
    name: side + name,
    value,
  })),
);

const notSimulated = (feature: string): string => `${DOES_NOT_SIMULATE} ${feature}, and builds without it.`;
const isSimulated = (support: Support, value: string): boolean =>
  typeof support === 'string' ? support === 'simulated' : support.test(value);

/** Throws for an instruction that is wrong. Returns a warning for each part that is not simulated. */
export function checkInstruction(instruction: Instruction): readonly string[] {
  const { keyword, text, flags, mounts } = instruction;
  const [support, known = {}] = INSTRUCTIONS[keyword];
  const modifier = SHELL_KEYWORDS.test(keyword) ? undefined : /\$\{\w+(?!\w|\}|:?[-+])[^}]*\}/.exec(text)?.[0];
  if (modifier !== undefined) throw buildError(instruction, `${DOES_NOT_SIMULATE} ${modifier}. Use a plain variable, or :- and :+`);
  if (keyword === 'HEALTHCHECK' && !/^(?:NONE$|CMD\s)/i.test(text))
    throw parseError(instruction, `Unknown type "${text.split(' ')[0]?.toUpperCase()}" in HEALTHCHECK (try CMD)`);
  if (keyword === 'ONBUILD' && /^(?:FROM|ONBUILD|MAINTAINER)\s/i.test(text))
    throw parseError(instruction, `${text.split(' ')[0]?.toUpperCase()} isn't allowed as an ONBUILD trigger`);
  const given = [...flags].flatMap(([name, value]) => (name === 'mount' ? mounts : [value]).map((each) => [name, each] as const));
  const ofFlags = given.flatMap(([name, value]) => {
    const flag = Object.hasOwn(known, name) ? known[name] : undefined;
    if (flag === undefined) throw parseError(instruction, `unknown flag: --${name}`);
    return isSimulated(flag, value) ? [] : [notSimulated(`${keyword} --${name}${value && `=${value}`}`)];
  });
  if (isSimulated(support, text)) return ofFlags;
  return [...ofFlags, notSimulated(keyword) + (keyword === 'HEALTHCHECK' ? USE_PROBES : '')];
}

/** Throws for a value whose quote is not closed, as in `ENV GREETING="Hello`. */
export function checkQuotes(instruction: Instruction): void {
  const { keyword, text } = instruction;
  if (keyword !== 'ENV' && keyword !== 'ARG' && keyword !== 'LABEL') return;

  const unclosed = [...text.matchAll(/\\.|'[^']*'|"(?:[^"\\]|\\.)*"|(['"]).*/g)].find(([, quote]) => quote !== undefined);
  if (!unclosed) return;

  const value = text.slice(text.lastIndexOf('=', unclosed.index) + 1 || text.indexOf(' ') + 1);
  const quote = unclosed[1] === '"' ? 'double-quote' : 'single-quote';
  const problem = `unexpected end of statement while looking for matching ${quote}`;
  throw buildError(instruction, `failed to process ${JSON.stringify(value)}: ${problem}`);
}

/** Checks the parser directives, which are the comments of the form `# NAME=VALUE` at the very top. */
export function checkDirectives(dockerfile: string): readonly string[] {
  const directives = [...dockerfile.matchAll(/\uFEFF?#[ \t]*(syntax|escape|check)[ \t]*=[ \t]*(\S+).*\r?\n/giy)];
  return directives.flatMap(([source, name = '', value = ''], index) => {
    if (name.toLowerCase() === 'escape' && value !== '\\') {
      const problem = `${DOES_NOT_SIMULATE} this escape character. Remove the directive, and end continued lines with a backslash`;
      throw buildError({ source: source.trim(), line: index + 1 }, problem);
    }
    return /^(?:\\|(?:docker\.io\/)?docker\/dockerfile\b.*)$/.test(value) ? [] : [notSimulated(`# ${name}=${value}`)];
  });
}

/** Leaves out the stages that the target does not need, as BuildKit does. */
export function usedInstructions(all: readonly Instruction[], target: string): readonly Instruction[] {
  const starts = all.flatMap(({ keyword }, index) => (keyword === 'FROM' ? [index] : []));
  const stages = starts.map((start, index) => all.slice(start, starts[index + 1]));
  const names = stages.map(([from]) => /\sAS\s+(\S+)$/i.exec(from?.text ?? '')?.[1]?.toLowerCase());
  const needed = new Set([names.includes(target) ? names.indexOf(target) : stages.length - 1]);
  for (const index of needed) {
    const sources = (stages[index] ?? []).flatMap(({ keyword, text, flags, mounts }) => [
      keyword === 'FROM' ? text.split(/\s/)[0] : flags.get('from'),
      ...mounts.map((mount) => /(?:^|,)from=([^,]+)/.exec(mount)?.[1]),
    ]);
    // A name with a variable in it may mean any earlier stage.
    const isSource = (earlier: number): boolean =>
      sources.some(
        (name) => name !== undefined && (name.includes('$') || name.toLowerCase() === names[earlier] || name === String(earlier)),
      );
    for (let earlier = 0; earlier < index; earlier++) if (isSource(earlier)) needed.add(earlier);
  }
  return [...all.slice(0, starts[0]), ...stages.filter((_, index) => needed.has(index)).flat()];
}

/** The editor has no file modes, so the usual mistake of a script without its execute bit would go unnoticed. */
export function commandWarnings({ layers, config }: BuiltImage): readonly string[] {
  const argv = [...config.entrypoint, ...config.cmd];
  const [program = ''] = argv[1] === '-c' ? (argv[2] ?? '').split(' ') : argv;
  const isProgram = (path: string): boolean =>
    program.includes('/') ? `/${path}` === absolute(program, config.workingDir) : path.endsWith(`bin/${program}`);
  const layer = layers.findLast(({ files = [] }) => files.some(({ path }) => isProgram(path)));
  const file = layer?.files?.findLast(({ path }) => isProgram(path));
  const isCopied = /^(?:COPY|ADD)(?!.*(?:--chmod|--from|<<))/.test(layer?.createdBy ?? '') && file?.content?.startsWith('#!') === true;
  return isCopied ? [`Wheelhouse counts every script in the editor as executable. With real Docker, ${program} also needs chmod +x.`] : [];
}
