import { quote } from '../shell/tokens.ts';

/** Returns a command as it would be typed. */
export const formatCommand = ({ program, args }: { readonly program?: string | undefined; readonly args: readonly string[] }): string =>
  [program ?? 'kubectl', ...args].map(quote).join(' ');
