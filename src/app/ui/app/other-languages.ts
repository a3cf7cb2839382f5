import { LANGUAGES, type Language } from '#lib/base/languages.ts';

/** Renders a control for each language but the current one. The first has the test id `language`, and further ones `language-TAG`. */
export function forOtherLanguages(current: Language, control: (language: Language, testId: string) => React.JSX.Element): React.ReactNode {
  return LANGUAGES.filter((each) => each !== current).map((each, index) => control(each, index ? `language-${each}` : 'language'));
}
