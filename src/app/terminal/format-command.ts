import { quote } from '#lib/shell/quote.ts';

/** Returns a command as it would be typed. */
export const formatCommand = ({ program, args }: { readonly program?: string | undefined; readonly args: readonly string[] }): string =>
  [program ?? 'kubectl', ...args].map(quote).join(' ');

/** The length up to which a command fits the title of a demo on a projector. */
const LONG_COMMAND = 80;

/** Drops the registry paths from a long command, so that the tags stay in view: `web=gcr.io/shop/web:v2` becomes `web=…/web:v2`. */
export const shortenImages = (command: string): string =>
  command.length > LONG_COMMAND ? command.replaceAll(/=[\w-]+[.:][\w.:-]+\/(?:[\w.-]+\/)*(?=[\w.-]+[:@])/g, '=…/') : command;
