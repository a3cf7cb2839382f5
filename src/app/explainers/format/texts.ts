// The texts of an explainer's file.
import * as z from 'zod';
import { DEMO_LIMITS } from '#app/state/saved-demo.ts';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import type { Language } from '#app/i18n/index.ts';

export function textUpTo(length: number): z.ZodObject<Record<Language, z.ZodString>> {
  const text = z.string().trim().min(1).max(length);
  return z.strictObject(inEachLanguage(() => text));
}

/** A label that is the same in every language, such as `NoExecute`, is written once. */
export const label = z.union([textUpTo(DEMO_LIMITS.option), z.string().transform((text) => inEachLanguage(() => text))]);
