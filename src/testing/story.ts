// Plays stories on a worker host, as the page does.
import { createInstance } from 'i18next';
import '#worker/all-modules.ts';
import * as en from '#app/i18n/en/index.ts';
import lessons from '#app/i18n/en/lessons.ts';
import { ALL_TEXTS } from '#app/i18n/all-texts.ts';
import { LANGUAGES, type Language } from '#app/i18n/index.ts';
import type { Command, StoryFrame, StoryMove, Update, UserInput, WorldConfig } from '#protocol/index.ts';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import { EMPTY_MODEL, applyUpdate } from '#app/scenes/model.ts';
import type { Model } from '#app/scenes/model.ts';
import { captionParts, readingMs } from '#app/scenes/story/caption.ts';
import type { CaptionPart } from '#app/scenes/story/caption.ts';
import { WorldHost } from '#worker/host.ts';

const i18n = createInstance();
void i18n.init({ resources: { ...ALL_TEXTS, en: { ...en, lessons } }, lng: 'en', initAsync: false, interpolation: { escapeValue: false } });

function partsOf({ caption }: StoryFrame, language: Language, isPlain = false): readonly CaptionPart[] {
  void i18n.changeLanguage(language);
  return captionParts(caption, i18n, isPlain);
}

export const captionText = (frame: StoryFrame, language: Language = 'en', isPlain = false): string =>
  partsOf(frame, language, isPlain)
    .map(({ text }) => text)
    .join('');

/** Patterns that no caption may contain. */
const CAPTION_FAULTS: Readonly<Record<string, RegExp>> = {
  'missing text': /\b(?:say|why|who)\.[a-z]\w+|^$/,
  'missing value': /\{\{|\$t\(|\b(?:undefined|NaN)\b|\[object |^\s|\s\s|\s[,.:](?:\s|$)/,
  'raw error': /Error from server|rpc error|(?:^|: |：)[Ee]rror: /,
  'cut text': /…/,
};

/** Leaves out the message of Kubernetes that an outcome quotes, which is not ours to word. */
function ownWords(frame: StoryFrame, language: Language): string {
  const text = captionText(frame, language);
  return frame.caption.leftovers ? text.replace(/“.+”/, '“”') : text;
}

/** Returns what is wrong with the wording of these steps' captions, in every language. */
export function captionFaults(frames: readonly StoryFrame[]): readonly string[] {
  return frames.flatMap((frame) => {
    const texts = LANGUAGES.map((language) => ownWords(frame, language));
    const chinese = ownWords(frame, 'zh-CN');
    const faults = Object.entries(CAPTION_FAULTS).flatMap(([fault, pattern]) =>
      texts.filter((text) => pattern.test(text)).map((text) => `${fault} in ${frame.caption.code}: ${text}`),
    );
    return /\p{Script=Han}/u.test(chinese) ? faults : [...faults, `no Chinese in ${frame.caption.code}: ${chinese}`];
  });
}

/** The time that the player schedules for these steps at the default speed. */
export const scheduledMs = (frames: readonly StoryFrame[], language: Language): number =>
  frames.reduce((sum, frame) => sum + readingMs(partsOf(frame, language)), 0);

export const command = (line: string): UserInput => ({ type: 'kubectl', args: line.split(' '), files: [] });
export const apply = (text: string): UserInput => ({
  type: 'kubectl',
  args: ['apply', '-f', 'app.yaml'],
  files: [{ name: 'app.yaml', text }],
});

const MAX_STEPS = 60;

export class StoryPlayer {
  readonly host: WorldHost;
  model: Model;

  constructor(config: WorldConfig = DEFAULT_CONFIG) {
    this.host = new WorldHost(config);
    this.model = applyUpdate(EMPTY_MODEL, this.host.fullUpdate());
  }

  send(message: Exclude<Command, { readonly type: 'open' }>): Update {
    const reply = this.host.handle(message);
    if (reply.type !== 'update') throw new Error(`${message.type} was answered with ${JSON.stringify(reply)}`);
    this.model = applyUpdate(this.model, reply);
    return reply;
  }

  submitInput(input: UserInput | string): void {
    this.send({ type: 'input', input: typeof input === 'string' ? command(input) : input });
  }

  move(move: StoryMove, playing = true): StoryFrame {
    const { story } = this.send({ type: 'story', move, playing });
    if (!story) throw new Error('there is no story step here');
    return story;
  }

  /** Submits an input and plays until its outcome. */
  playToOutcome(input: UserInput | string): readonly StoryFrame[] {
    this.submitInput(input);
    return this.finishStory();
  }

  finishStory(): readonly StoryFrame[] {
    const frames = [this.move('next')];
    while (!frames.at(-1)?.result && frames.length < MAX_STEPS) frames.push(this.move('next'));
    return frames;
  }
}
