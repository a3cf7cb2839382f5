// The README of a cluster that is exported for kind, and the parts that the README of a student's site shares with it.
import '../../kit/texts/real.ts';
import i18next from 'i18next';
import type { KindExportAnswer } from '#protocol/real-cluster.ts';

export const shellBlock = (lines: readonly string[]): string => ['```sh', ...lines, '```'].join('\n');

/** Joins the paragraphs that are not empty. */
export const markdownOf = (paragraphs: readonly string[]): string => `${paragraphs.filter(Boolean).join('\n\n')}\n`;

/** Says what to change in `file`. The text is empty if kind refuses no claim. */
export function refusedClaimsNote(claims: readonly string[], file: string): string {
  if (claims.length === 0) return '';
  const list = new Intl.ListFormat(i18next.language, { style: 'narrow' }).format(claims);
  return i18next.getFixedT(null, 'real')('export.readme.sharedClaims', { claims: list, file });
}

export function kindReadme({ commands, refusedClaims }: KindExportAnswer): string {
  const t = i18next.getFixedT(null, 'real');
  return markdownOf([
    `# ${t('export.readme.title')}`,
    refusedClaimsNote(refusedClaims, 'manifests.yaml'),
    t('export.readme.needs'),
    shellBlock(commands),
    t('export.readme.watch'),
    shellBlock(['kubectl --context kind-wheelhouse proxy &', 'wheelhouse watch --server http://127.0.0.1:8001']),
    t('export.readme.differences'),
  ]);
}
