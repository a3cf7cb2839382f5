// The rules for the standard form of status conditions.
import type { Condition } from '../generated/types.ts';
import type { Rules } from './engine.ts';
import { matches, qualifiedName, textFormat } from './names.ts';
import { atLeast, each, format, maxBytes, oneOf, required, unique } from './rules.ts';

const reason = textFormat(
  matches(
    '[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?',
    "a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric characters or '_,:', and must end with an alphanumeric character or '_'",
    'my_name',
    'MY_NAME',
    'MyName',
    'ReasonA,ReasonB',
    'ReasonA:ReasonB',
  ),
);

export const conditions: Rules<readonly Condition[]> = each({
  type: [unique(), format(qualifiedName)],
  status: oneOf(['False', 'True', 'Unknown']),
  observedGeneration: atLeast(0, 'must be greater than or equal to zero'),
  lastTransitionTime: required(),
  reason: required(format(reason), maxBytes(1024)),
  message: maxBytes(32768),
});
