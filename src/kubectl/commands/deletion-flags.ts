import { bool, flag } from '../flags.ts';
import type { Flag } from '../flags.ts';

/** Deletion flags, also used by `apply` and `replace` for --force. */
export const deletionFlags = (wait: boolean): readonly Flag[] => [
  flag('cascade', 'string', { initial: 'background', bare: 'background' }),
  flag('grace-period', 'int', { initial: '-1' }),
  flag('timeout', 'duration', { initial: '0s' }),
  flag('wait', 'bool', { initial: String(wait) }),
  bool('force'),
];
