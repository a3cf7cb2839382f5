// Validation for kinds/event.ts.
import type { Event } from '../generated/types.ts';
import type { Cell } from '../kind.ts';
import { age } from '../printing.ts';
import type { Errors } from './field.ts';
import { byteLength } from './field.ts';
import { dns1123Subdomain, qualifiedName } from './names.ts';

/** Validation common to both Event groups. `controllerField` is the reporting controller's field name in the sender's group. */
export function validateLegacyEvent(event: Event, controllerField: string, errors: Errors): void {
  const namespace = event.metadata.namespace ?? '';
  const involved = event.involvedObject.namespace ?? '';
  if (!event.eventTime) {
    const agrees = involved === '' ? namespace === '' || namespace === 'default' : namespace === involved;
    if (!agrees) errors.invalid('involvedObject.namespace', involved, 'does not match event.namespace');
  } else {
    if (involved === '' && namespace !== 'default' && namespace !== 'kube-system')
      errors.invalid('involvedObject.namespace', involved, 'does not match event.namespace');
    const controller = event.reportingComponent ?? '';
    if (controller === '') errors.required(controllerField);
    errors.invalidAll(controllerField, controller, qualifiedName(controller));
    validateText('reportingInstance', event.reportingInstance ?? '', errors);
    validateText('action', event.action ?? '', errors);
    validateText('reason', event.reason ?? '', errors);
    if (byteLength(event.message ?? '') > 1024) errors.invalid('message', '', 'can have at most 1024 characters');
  }
  errors.invalidAll('namespace', namespace, dns1123Subdomain(namespace));
}

const MAX_TEXT = 128;

function validateText(field: string, text: string, errors: Errors): void {
  if (text === '') errors.required(field);
  if (byteLength(text) > MAX_TEXT) errors.invalid(field, '', `can have at most ${MAX_TEXT} characters`);
}

/** Builds an Event's table row, which is the same for both API groups. */
export function eventRow(event: Event, nowMs: number): readonly Cell[] {
  const first = event.firstTimestamp ? age(event.firstTimestamp, nowMs) : age(event.eventTime, nowMs);
  const last = event.series ? age(event.series.lastObservedTime, nowMs) : event.lastTimestamp ? age(event.lastTimestamp, nowMs) : first;
  const count = event.series ? (event.series.count ?? 0) : event.count || 1;
  const kind = (event.involvedObject.kind ?? '').toLowerCase();
  const component = event.source?.component || event.reportingComponent || '';
  const host = event.source?.host || event.reportingInstance || '';
  return [
    last,
    event.type ?? '',
    event.reason ?? '',
    event.involvedObject.name ? `${kind}/${event.involvedObject.name}` : kind,
    event.involvedObject.fieldPath ?? '',
    host === '' ? component : `${component}, ${host}`,
    (event.message ?? '').trim(),
    first,
    count,
    event.metadata.name ?? '',
  ];
}
