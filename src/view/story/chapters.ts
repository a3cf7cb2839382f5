// Each user action that changes something is a chapter.
import { isQuiet } from '../../protocol/index.ts';
import type { SessionInput, UserInput } from '../../protocol/index.ts';
import type en from '../../i18n/en/story.ts';

/** Either text as the user typed it, or a key below `chapter` in the story texts. */
export type ChapterTitle = string | { readonly key: keyof typeof en.chapter; readonly name: string };

export interface Chapter {
  readonly inputIndex: number;
  readonly position: number;
  readonly title: ChapterTitle;
}

export function chaptersOf(inputs: readonly SessionInput[]): readonly Chapter[] {
  return inputs.flatMap(({ input, position, skipped }, inputIndex) =>
    isQuiet(input) || skipped ? [] : [{ inputIndex, position, title: titleOf(input) }],
  );
}

function titleOf(input: UserInput): ChapterTitle {
  switch (input.type) {
    case 'kubectl': {
      const file = input.args[0] === 'apply' ? input.files.find(({ name }) => input.args.includes(name) && name !== '-') : undefined;
      return file ? { key: 'apply', name: file.name } : [...(input.program ? [input.program] : []), ...input.args].join(' ');
    }
    case 'request':
      return `${input.http.method} ${input.http.url.split('?')[0]?.split('/').slice(-2).join('/')}`;
    case 'nodeStop':
    case 'nodeStart':
    case 'nodeRemove':
      return { key: input.type, name: input.node };
    case 'nodeAdd':
      return { key: input.type, name: input.node.name };
    case 'kubeletStop':
    case 'kubeletStart':
      return { key: input.type === 'kubeletStop' ? 'stop' : 'start', name: `kubelet/${input.node}` };
    case 'componentStop':
    case 'componentStart':
      return { key: input.type === 'componentStop' ? 'stop' : 'start', name: input.component };
    case 'containerKill':
      return { key: 'kill', name: input.container };
    case 'link':
    case 'linkRestore':
      return { key: 'link', name: '' };
    default:
      return { key: 'setting', name: '' };
  }
}
