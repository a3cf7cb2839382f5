// The loader's own messages. The page's texts have not been unpacked yet, so each is shown in both languages.

interface Message {
  readonly testId: string;
  readonly en: string;
  readonly 'zh-CN': string;
}

export const CUT_SHORT: Message = {
  testId: 'one-file-cut-short',
  en: 'This Wheelhouse file is incomplete: it was cut short or damaged on its way here. Download or copy it again. Your saved work is not affected.',
  'zh-CN': '这个 Wheelhouse 文件不完整，可能在传输时被截断或损坏了。请重新下载或复制一份。已保存的内容不受影响。',
};

/** Shows a message in place of the page. */
export function showMessage({ testId, ...texts }: Message): void {
  const box = document.createElement('div');
  box.setAttribute('role', 'alert');
  box.dataset['testid'] = testId;
  box.style.cssText = 'max-width: 42rem; margin: 4rem auto; padding: 0 1rem; font: 1rem/1.6 system-ui, sans-serif';

  for (const [lang, textContent] of Object.entries(texts)) box.append(Object.assign(document.createElement('p'), { lang, textContent }));
  (document.getElementById('root') ?? document.body).replaceChildren(box);
}
