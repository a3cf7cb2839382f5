// Removes the tags and the marks of site generators from a sheet's prose.

const TAG_NAMES =
  'a b big blockquote br center code dd details div dl dt em embed figcaption figure font h[1-6] hr i iframe img kbd li mark object ol p ' +
  'section small source span strong sub summary sup svg table tbody td th thead tr u ul video';
/** Other words in angle brackets, such as `<pod-name>`, are text. */
const TAG = new RegExp(String.raw`</?(?:${TAG_NAMES.replaceAll(' ', '|')})(?:\s[^<>]*)?/?>`, 'gi');
/** The components of a slide tool, such as `<v-click>`, `<Arrow />` and `<note kind="tip">`, and any closing tag. */
const COMPONENT = /<v-[^<>]*>|<\/[\w-]+>|<[\w-]+ *\/>|<[\w-]+ [\w:-]+="[^<>]*>/g;
/** The marks of site generators and slide tools: `{{copy}}`, `{{< note >}}`, `{% include x %}`, `.lab[`, a lone `]`, `???` and `:::tip`. */
const DIRECTIVE = /(?<=`)\{\{[^{}]*\}\}|\{\{[<%][^{}]*\}\}|\{%[^{}]*%\}|^\.[a-z-]+\[|^(?:\]|\?{3}|:{3}.*)$/g;
const WORDS_LENGTH_MAX = 2_000;

export const startsWithTag = (text: string): boolean => text.trimStart().slice(0, WORDS_LENGTH_MAX).search(TAG) === 0;

/** Changes the text outside backticks. */
export const outsideCode = (text: string, change: (piece: string) => string): string =>
  text
    .split(/(`[^`]*`)/)
    .map((piece, index) => (index % 2 === 1 ? piece : change(piece)))
    .join('');

/** Code in backticks keeps its tags, and a `<code>` element gets backticks. */
export function withoutTags(text: string): string {
  const pieces = text
    .replaceAll(/<code>([^<>`]+)<\/code>/g, '`$1`')
    .split(/(`[^`]*`)/)
    .map((piece, index) => (index % 2 === 1 ? piece : piece.replaceAll(TAG, '').replaceAll(COMPONENT, '')));
  return pieces.join('').replaceAll(DIRECTIVE, '');
}

/** Returns Markdown's words without its marks, for a title or a quoted sentence. */
export function plainWords(markdown: string): string {
  return withoutTags(markdown.slice(0, WORDS_LENGTH_MAX))
    .replaceAll(/!?\[([^[\]]*)\]\([^()]*\)/g, '$1')
    .replaceAll(/\*+|`+|\{#[\w-]+\}|\\(?=\W)/g, '')
    .replaceAll(/\s+/g, ' ')
    .trim();
}

/** Lists the targets of a sentence's links: `k8s/web.yaml` for "Apply [the file](k8s/web.yaml)". */
export function linksIn(markdown: string): readonly string[] {
  return Array.from(markdown.slice(0, WORDS_LENGTH_MAX).matchAll(/\]\(([^()\s]+)/g), ([, target = '']) => target);
}
