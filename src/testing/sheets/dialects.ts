// Writes a code block in each dialect of Markdown that sheets come in.

export interface WrittenBlock {
  readonly language: string;
  readonly lines: readonly string[];
}

type Writer = (block: WrittenBlock) => readonly string[];

const fence: Writer = ({ language, lines }) => ['```' + language, ...lines, '```'];
const prefixed = (prefix: string, lines: readonly string[]): readonly string[] => lines.map((line) => prefix + line);
const escaped = (line: string): string => line.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

/** A command that no reading may run. */
const DECOY = fence({ language: 'bash', lines: ['kubectl delete namespace default'] });

export const DIALECTS: Readonly<Record<string, Writer>> = {
  fences: fence,
  tildes: ({ language, lines }) => [`~~~~${language}`, ...lines, '~~~~'],
  indented: ({ lines }) => prefixed('    ', lines),
  list: (block) => ['1. Here:', ...prefixed('   ', fence(block))],
  'list with tabs': (block) => fence(block).map((line, index) => (index === 0 ? `1.\t${line}` : `\t${line}`)),
  'nested list': (block) => ['- First', '  - Here:', '', ...prefixed('    ', fence(block))],
  quote: (block) => prefixed('> ', fence(block)),
  slides: (block) => ['.lab[', ...fence(block), ']', '', '<!--', ...DECOY, '-->', '---', 'class: center'],
  Killercoda: (block) => fence(block).with(-1, block.language === 'bash' ? '```{{exec}}' : '```{{copy}}'),
  'MkDocs tabs': (block) => ['=== "Linux"', '', ...prefixed('    ', fence(block)), '', '=== "Windows"', '', ...prefixed('    ', DECOY)],
  'MkDocs blocks': (block) => ['/// tab | kind', ...DECOY, '///', '/// tab | minikube', '    select: true', ...fence(block), '///'],
  'MkDocs note': (block) => ['!!! example "Try it"', ...prefixed('    ', fence(block))],
  Docusaurus: (block) => [
    '<Tabs>',
    '  <TabItem value="linux" label="Linux">',
    ...prefixed('    ', fence(block)),
    '  </TabItem>',
    '  <TabItem value="mac" label="macOS">',
    ...DECOY,
    '  </TabItem>',
    '</Tabs>',
    '{/*',
    ...DECOY,
    '*/}',
  ],
  Hugo: ({ language, lines }) => [`{{< highlight ${language} >}}`, ...lines, '{{< /highlight >}}'],
  'Hugo tabs': (block) => [
    '{{< tabs name="os" >}}',
    '{{% tab name="Linux" %}}',
    ...fence(block),
    '{{% /tab %}}',
    '{{% tab name="macOS" %}}',
    ...DECOY,
    '{{% /tab %}}',
    '{{< /tabs >}}',
  ],
  Jekyll: ({ language, lines }) => [`{% highlight ${language} linenos %}`, ...lines, '{% endhighlight %}'],
  HTML: ({ language, lines }) =>
    `<details><summary>Show</summary><pre><code class="language-${language}">${lines.map((line) => `<b>${escaped(line)}</b>`).join('\n')}</code></pre></details>`.split(
      '\n',
    ),
  Jupyter: (block) =>
    block.language === 'yaml' || block.language === '' ? fence(block) : fence({ language: 'python', lines: ['%%bash', ...block.lines] }),
};
