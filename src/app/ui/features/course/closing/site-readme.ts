// The README of the site that a student takes home.
import '#app/ui/kit/texts/closing.ts';
import i18next from 'i18next';
import { type FinishedSite, LOCAL_ADDRESS, LOCAL_TOOLS, localCommands, objectsOf } from '#app/lessons/site/finished.ts';
import { MANIFEST } from '#app/lessons/site/site.ts';
import { claimsRefusedByKind } from '#lib/kubernetes/kind-storage.ts';
import { markdownOf, refusedClaimsNote, shellBlock } from '#app/ui/actions/files/kind-readme.ts';

/** The text is empty unless the student has written a claim that kind refuses. */
export const storageNote = (site: FinishedSite): string => refusedClaimsNote(claimsRefusedByKind(objectsOf(site)), MANIFEST);

export function siteReadme(site: FinishedSite): string {
  const t = i18next.getFixedT(null, 'closing');
  return markdownOf([
    `# ${t('clusterName')}`,
    t('home.explain'),
    storageNote(site),
    ...LOCAL_TOOLS.flatMap((tool) => [`## ${t('home.with', { tool })}`, shellBlock(localCommands(tool, site))]),
    t('home.visit', { address: `<${LOCAL_ADDRESS}>` }),
    t('home.context'),
  ]);
}
