// The page's fonts. The basic files come last, so that they take precedence.
import '@fontsource-variable/jetbrains-mono/wght.css';
import './inter.css';
import './fonts.css';

const FAMILIES = ['Inter Variable', 'JetBrains Mono Variable'];

/** Requests each font before text is measured in it. `document.fonts.load` would download the larger Latin file too. */
export function loadBasicFonts(): void {
  for (const name of FAMILIES) {
    const basic = [...document.fonts].findLast(({ family }) => family.includes(name));
    basic?.load().catch(() => undefined);
  }
}
