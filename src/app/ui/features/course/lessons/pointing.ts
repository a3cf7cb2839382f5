// Lets the student answer a question by clicking a card in the picture.
import { useEffect } from 'react';
import type { Option } from '#app/lessons/lesson.ts';
import { cardSelector } from '#app/lessons/pointing.ts';

/** Shows and outlines the cards that the options name. A click on one chooses its option instead of opening the inspector. */
export function usePointing(options: readonly Option[], chosen: number | undefined, onChoose: (option: number) => void): void {
  useEffect(() => {
    const targets = options.flatMap(({ at }, index) => (at === undefined ? [] : [{ index, selector: cardSelector(at) }]));
    if (targets.length === 0) return undefined;
    // A style sheet also reaches the cards that appear while the question is open.
    const sheet = new CSSStyleSheet();
    for (const { index, selector } of targets)
      sheet.insertRule(
        `${selector} { outline: 3px ${index === chosen ? 'solid' : 'dashed'} var(--now); outline-offset: 2px; cursor: pointer; --secondary: initial }`,
      );
    const onClick = (event: MouseEvent): void => {
      const card = event.target instanceof Element ? event.target.closest(targets.map(({ selector }) => selector).join()) : null;
      const target = targets.find(({ selector }) => card?.matches(selector));
      if (!target) return;
      event.stopPropagation();
      onChoose(target.index);
    };
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
    document.addEventListener('click', onClick, true);
    return () => {
      document.adoptedStyleSheets = document.adoptedStyleSheets.filter((each) => each !== sheet);
      document.removeEventListener('click', onClick, true);
    };
  }, [options, chosen, onChoose]);
}
