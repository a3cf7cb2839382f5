// Remedies for rejections whose message only says what is wrong.
import i18next from 'i18next';
import en from '#app/i18n/en/advice.ts';
import { type Translate, reasonText } from '#app/scenes/story/reason-text.ts';
import { classifyMessage, findError, subjectOfError } from '#lib/kubernetes/messages/classify.ts';
import { adviceText } from './texts.ts';

type RemedyCode = keyof (typeof en.remedy & typeof en.jargon & typeof en.nextStep);

/** Prints the ranges from which a cluster gives Services their addresses. */
export const SERVICE_RANGE_COMMAND: readonly string[] = ['get', 'servicecidrs', '-o=jsonpath={.items[*].spec.cidrs[*]}'];

/** Returns the address that a Service asked for, if the error says that it is taken or outside the cluster's range. */
export const refusedClusterIp = (errorMessage: string): string | undefined => findError(errorMessage, ['clusterIp'])?.params.address;

/** The texts of a group are named after the errors that they explain. The first that matches is used. */
function findRemedy(group: 'remedy' | 'jargon' | 'nextStep', errorMessage: string): string | undefined {
  const error = findError(errorMessage, Object.keys(en[group]) as RemedyCode[]);
  return (
    error && (adviceText as unknown as Translate)(`${group}.${error.code}`, { replace: { ...error.params, what: subjectOfError(error) } })
  );
}

export const explainJargon = (errorMessage: string): string | undefined => findRemedy('jargon', errorMessage);

/** Returns a translated remedy, or undefined if the message already has one or none is known. */
export function remedyFor(errorMessage: string, field = ''): string | undefined {
  // kubectl prints the field before the message, and the editor has them apart.
  const printed = `${field}: ${errorMessage}`;
  return findRemedy('remedy', printed) ?? explainJargon(printed) ?? findRemedy('nextStep', printed);
}

/** Returns the remedy for an error of kubectl or helm, or else says the error again in the page's words. */
export function explainError(errorMessage: string, field = ''): string | undefined {
  const reason = classifyMessage('cluster', field === '' ? errorMessage : `is invalid: ${field}: ${errorMessage}`);
  const why = reason && reason.code !== 'usage' ? reasonText(reason.code, reason.params, i18next.t as unknown as Translate) : '';
  return remedyFor(errorMessage, field) ?? (why === '' ? undefined : adviceText('command.refused', { why }));
}
