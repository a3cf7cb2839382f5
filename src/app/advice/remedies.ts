// Remedies for rejections whose message only says what is wrong.
import i18next from 'i18next';
import type en from '#app/i18n/en/advice.ts';
import { type Translate, reasonText } from '#app/scenes/story/reason-text.ts';
import { type ErrorCode, classifyMessage, findError, subjectOfError } from '#lib/kubernetes/messages/classify.ts';
import { adviceText } from './texts.ts';

/** The text for each error. The first that matches is used. */
type Remedies = Readonly<Partial<Record<ErrorCode, keyof typeof en.remedy>>>;

/** Prints the ranges from which a cluster gives Services their addresses. */
export const SERVICE_RANGE_COMMAND: readonly string[] = ['get', 'servicecidrs', '-o=jsonpath={.items[*].spec.cidrs[*]}'];

/** Returns the address that a Service asked for, if the error says that it is taken or outside the cluster's range. */
export const refusedClusterIp = (errorMessage: string): string | undefined => findError(errorMessage, ['clusterIp'])?.params.address;

const REMEDIES: Remedies = {
  serverStopped: 'stopped',
  immutableField: 'immutable',
  noNamespace: 'namespace',
  oldIngress: 'oldIngress',
  statefulField: 'statefulField',
  notManifest: 'notManifest',
  notBase64: 'base64',
  selectorMismatch: 'templateLabels',
  unknownField: 'unknownField',
  emptyName: 'name',
};

/** Errors that explain themselves only with a Go type, a regular expression or a term of the API server's code. */
const JARGON: Remedies = {
  clusterIp: 'clusterIp',
  container_nameTaken: 'containerName',
  rolloutCommand: 'rolloutCommand',
  unknownCommand: 'unknownCommand',
  taintExists: 'taintExists',
  nodePortRange: 'nodePortRange',
  nodePortType: 'nodePortType',
  probeAction: 'probeAction',
  hookAction: 'hookAction',
  volumeSource: 'volumeSource',
  peer: 'peer',
  asText: 'asText',
  asNumber: 'asNumber',
  asBoolean: 'asBoolean',
  asValue: 'asValue',
  asList: 'asList',
  asFields: 'asFields',
  otherShape: 'otherShape',
  mergeKey: 'mergeKey',
  quantity: 'quantity',
  subdomain: 'subdomain',
  dnsLabel: 'dnsLabel',
  labelText: 'labelText',
  pattern: 'pattern',
};

/** Errors whose message is plain, but gives no next step. */
const PLAIN: Remedies = {
  changedByOther: 'changedByOther',
  immutableObject: 'immutable',
  noObject: 'notFound',
  exists: 'alreadyExists',
  container_missing: 'noContainer',
  labelExists: 'labelExists',
  unknownFlag: 'unknownFlag',
  unknownLetter: 'unknownLetter',
  requiredFlag: 'requiredFlag',
  noResourceType: 'noResourceType',
  badSelector: 'badSelector',
  noProgram: 'noProgram',
  noShellCommand: 'noProgram',
};

/** The errors that have a remedy. */
export const REMEDIED = [REMEDIES, JARGON, PLAIN].flatMap((remedies) => Object.keys(remedies) as ErrorCode[]);

function findRemedy(remedies: Remedies, errorMessage: string): string | undefined {
  const error = findError(errorMessage, Object.keys(remedies) as ErrorCode[]);
  const remedy = error && remedies[error.code];
  return remedy && adviceText(`remedy.${remedy}`, { replace: { ...error.params, what: subjectOfError(error) } });
}

export const explainJargon = (errorMessage: string): string | undefined => findRemedy(JARGON, errorMessage);

/** Returns a translated remedy, or undefined if the message already has one or none is known. */
export function remedyFor(errorMessage: string, field = ''): string | undefined {
  // kubectl prints the field before the message, and the editor has them apart.
  const printed = `${field}: ${errorMessage}`;
  return findRemedy(REMEDIES, printed) ?? explainJargon(printed) ?? findRemedy(PLAIN, printed);
}

/** Returns the remedy for an error of kubectl or helm, or else says the error again in the page's words. */
export function explainError(errorMessage: string, field = ''): string | undefined {
  const reason = classifyMessage('cluster', field === '' ? errorMessage : `is invalid: ${field}: ${errorMessage}`);
  const why = reason && reason.code !== 'usage' ? reasonText(reason.code, reason.params, i18next.t as Translate) : '';
  return remedyFor(errorMessage, field) ?? (why === '' ? undefined : adviceText('remedy.refused', { why }));
}
