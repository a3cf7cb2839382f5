import { useLayoutEffect } from 'react';

/**
 * Sets an attribute on the root element for the style sheets, while `isSet` holds and the component is mounted.
 * Use it in place of `:root:has()`, which restyles the page whenever an element is added anywhere.
 */
export function useRootFlag(attribute: `data-${string}`, isSet = true): void {
  useLayoutEffect(() => {
    if (!isSet) return undefined;

    document.documentElement.setAttribute(attribute, '');
    return () => document.documentElement.removeAttribute(attribute);
  }, [attribute, isSet]);
}
