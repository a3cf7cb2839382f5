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

export const olderThan = (newest: string, own: string): Message => ({
  testId: 'one-file-older',
  en: `This file has Wheelhouse ${own}, and this browser keeps work of the newer ${newest}. Open the newer file to go on with that work. This one leaves it alone, and saves nothing.`,
  'zh-CN': `这个文件是 Wheelhouse ${own}，而浏览器里保存的内容来自更新的 ${newest}。要接着做，请打开新版文件。为了不损坏那些内容，这个文件不会保存任何东西。`,
});

/** Shows a message in place of the page. */
export function showMessage({ testId, ...texts }: Message): HTMLElement {
  const box = document.createElement('div');
  box.setAttribute('role', 'alert');
  box.dataset['testid'] = testId;
  box.style.cssText = 'max-width: 42rem; margin: 4rem auto; padding: 0 1rem; font: 1rem/1.6 system-ui, sans-serif';

  for (const [lang, textContent] of Object.entries(texts)) box.append(Object.assign(document.createElement('p'), { lang, textContent }));
  (document.getElementById('root') ?? document.body).replaceChildren(box);
  return box;
}

/** Shows a message, and resolves when the user chooses to go on. */
export function confirmMessage(message: Message): Promise<void> {
  const button = Object.assign(document.createElement('button'), { type: 'button', textContent: 'Open it anyway · 仍然打开' });
  button.style.cssText = 'padding: 0.5rem 1rem; border: 1px solid';
  showMessage(message).append(button);
  return new Promise((resolve) => button.addEventListener('click', () => resolve()));
}
