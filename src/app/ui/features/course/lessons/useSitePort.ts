// A lesson's addresses have the node port with which the site began. The student may since have chosen another.
import { useLesson } from '#app/lessons/state.ts';
import { DEFAULT_CHOICES } from '#app/lessons/site/site.ts';
import { useAnswer } from '#app/ui/actions/useAnswer.ts';

interface Service {
  readonly spec?: { readonly ports?: readonly { readonly nodePort?: number }[] };
}

const SERVICE = { type: 'stored', kind: 'Service', namespace: 'default', name: 'site' } as const;

/** Returns a text with the site's present node port in its address. */
export function useSitePort(text: string): string {
  const site = useLesson(({ lesson }) => lesson?.site);
  const written = site && `:${(site.start ?? DEFAULT_CHOICES).nodePort}`;
  const hasPort = written !== undefined && text.includes(written);

  const [service] = (useAnswer(hasPort ? SERVICE : undefined)?.items ?? []) as readonly Service[];
  const nodePort = service?.spec?.ports?.[0]?.nodePort;
  return hasPort && nodePort !== undefined ? text.replace(written, `:${nodePort}`) : text;
}
