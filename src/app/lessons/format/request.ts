// An HTTP request in a lesson: sent as an action, or placed in the API explorer's form.
import * as z from 'zod';
import { DEFAULT_DRAFT, METHODS, PATCH_TYPES } from '#app/scenes/explorers/http.ts';
import { word } from './fields.ts';

export const requestSchema = z
  .strictObject({
    method: z.enum(METHODS).default('GET'),
    url: z.string().startsWith('/').max(2_000),
    body: z.string().default('').describe('JSON text.'),
    patchType: z.enum(PATCH_TYPES).default(DEFAULT_DRAFT.patchType),
    user: word.optional().describe('The administrator by default.'),
    token: word.optional().describe('A bearer token, which is sent in place of a user.'),
  })
  .meta({ id: 'request' });

export type ValidRequest = z.output<typeof requestSchema>;
