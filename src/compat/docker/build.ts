// The builder before version 4. It runs every stage, checks nothing, and does not know the settings of base images.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import type { StepResult } from '#sim/software/docker/build-steps.ts';
import { Build, configChange, type Stage } from '#sim/software/docker/build.ts';
import { jsonWords, parseDockerfile, parseError, type Instruction } from '#sim/software/docker/dockerfile.ts';
import { lookUpInRegistry } from '#sim/node/runtime/image-store.ts';
import type { BuiltImage, ImageConfig } from '#sim/wire/built-image.ts';
import type { Variable } from '#sim/wire/cri.ts';
import { copyFiles, makeWorkingDir, runInImage } from './build-steps.ts';
import { runsAsStandIn } from './image-config.ts';

/** These instructions are recorded in the image's history but have no effect. */
const IGNORED_KEYWORDS = new Set(['VOLUME', 'HEALTHCHECK', 'STOPSIGNAL', 'SHELL', 'ONBUILD']);

export class OlderBuild extends Build {
  protected override globalArgs: readonly Variable[] = [];

  protected override parse(dockerfile: string): Record<'all' | 'used', readonly Instruction[]> {
    const all = parseDockerfile(dockerfile);
    const refused = all.find(({ documents }) => documents.length > 0);
    if (refused) throw parseError(refused, `${DOES_NOT_SIMULATE} here-documents in a Dockerfile. Put the text in a file and COPY it`);
    return { all, used: all };
  }

  protected override isStandIn(image: BuiltImage): boolean {
    return runsAsStandIn(image);
  }

  protected override lookUp(name: string): ReturnType<typeof lookUpInRegistry> {
    return lookUpInRegistry(this.call.state, name);
  }

  protected override argOf(name: string, value = ''): readonly Variable[] {
    return [{ name, value }];
  }

  protected override withBaseConfig(image: BuiltImage): BuiltImage {
    return image;
  }

  /** `--link` and `--mount` are ignored. */
  protected override checked(given: Instruction): readonly [Instruction, readonly string[]] {
    const flags = new Map([...given.flags].filter(([name]) => name !== 'link'));
    const warnings = IGNORED_KEYWORDS.has(given.keyword) ? [`Wheelhouse records ${given.keyword} but does not act on it`] : [];
    return [{ ...given, flags, mounts: [] }, warnings];
  }

  protected override configure(instruction: Instruction, stage: Stage): { words: readonly string[]; config: ImageConfig } {
    const words = this.wordsOf(instruction, stage);
    return { words, config: { ...stage.image.config, ...configChange(instruction, words, stage) } };
  }

  protected override changeFiles(
    instruction: Instruction,
    words: readonly string[],
    { image }: Stage,
    workingDir: string,
  ): StepResult | undefined {
    const { keyword, text, flags } = instruction;
    if (keyword === 'WORKDIR') return makeWorkingDir(image, workingDir);
    if (keyword !== 'COPY' && keyword !== 'ADD') return undefined;
    return copyFiles(instruction, jsonWords(text) ?? words, image, this.sourceOf(instruction, flags.get('from')));
  }

  protected override runCommand(instruction: Instruction, { image, args }: Stage): StepResult {
    return runInImage(instruction, image, args, this.call.ctx.unixUs);
  }
}
