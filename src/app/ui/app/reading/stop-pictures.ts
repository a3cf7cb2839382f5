// Takes the picture of each stop, for a handout.
import i18next from 'i18next';
import { setKnobValues, useKnobs } from '../../actions/knobs.ts';
import { PANEL_IDS } from '../../actions/layout.ts';
import type { StopPicture } from '../../features/explainers/Handout.tsx';
import { showParagraph } from '../../actions/reading/reader.ts';
import { useReader } from '../../actions/reading/reader-state.ts';
import { copyElement } from '../../features/export/capture.ts';
import { showTheme, usePreferences } from '../../kit/preferences.ts';
import { whenPictureIsReady } from './picture-ready.ts';

const SCALE = 2;

async function takePicture(main: HTMLElement): Promise<StopPicture> {
  await whenPictureIsReady(main);
  const picture = document.getElementById(PANEL_IDS.stage)?.parentElement;
  if (!picture) throw new Error(i18next.t('failed', { ns: 'explainer' }));

  const lines = [...main.querySelectorAll('[data-testid=chapter-console] > *')].map(({ textContent }) => textContent);
  return { imageUrl: (await copyElement(picture, SCALE)).toDataURL(), consoleText: lines.join('\n') };
}

/** Visits `count` paragraphs in the light theme, or fewer if it is aborted, and returns to the reader's own. */
export async function takeStopPictures(
  count: number,
  signal: AbortSignal,
  onProgress: (taken: number) => void,
): Promise<readonly StopPicture[]> {
  const { paragraph, branch } = useReader.getState();
  const { values } = useKnobs.getState();
  setKnobValues({});
  const { theme } = usePreferences.getState();
  const main = document.querySelector('main') ?? document.body;
  main.toggleAttribute('data-printing', true);
  showTheme('light');

  try {
    const pictures: StopPicture[] = [];
    while (pictures.length < count && !signal.aborted) {
      await showParagraph(pictures.length, 0, 'result');
      pictures.push(await takePicture(main));
      onProgress(pictures.length);
    }
    return pictures;
  } finally {
    main.toggleAttribute('data-printing', false);
    showTheme(theme);
    setKnobValues(values);
    await showParagraph(paragraph, branch, 'result');
  }
}
