// Events of the core group (models pkg/registry/core/event and pkg/apis/core/validation/events.go).
import type { Event } from '../generated/types.ts';
import type { Cell } from '../kind.ts';
import { age } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { pathSegmentName } from '../validation/names.ts';
import { collect } from '../validation/metadata.ts';
import { defineKind } from './define.ts';
import { coreEvent } from '../validation/events.ts';
import { onUpdate, validateCreate } from '../validation/updates.ts';

/** Returns the values for Event field selectors. */
export function eventFields(event: Event): Readonly<Record<string, string>> {
  // involvedObject is missing when the caller only wants the field names.
  const involvedObject: Partial<Event['involvedObject']> = (event.involvedObject as Event['involvedObject'] | undefined) ?? {};
  return {
    'involvedObject.kind': involvedObject.kind ?? '',
    'involvedObject.namespace': involvedObject.namespace ?? '',
    'involvedObject.name': involvedObject.name ?? '',
    'involvedObject.uid': involvedObject.uid ?? '',
    'involvedObject.apiVersion': involvedObject.apiVersion ?? '',
    'involvedObject.resourceVersion': involvedObject.resourceVersion ?? '',
    'involvedObject.fieldPath': involvedObject.fieldPath ?? '',
    reason: event.reason ?? '',
    reportingComponent: event.reportingComponent ?? '',
    source: event.source?.component || event.reportingComponent || '',
    type: event.type ?? '',
  };
}

export function eventRow(event: Event, nowMs: number): Cell[] {
  const { series, source, involvedObject: object } = event;
  const firstSeen = event.firstTimestamp || event.eventTime;
  const host = source?.host || event.reportingInstance;
  return [
    age(series ? series.lastObservedTime : event.lastTimestamp || firstSeen, nowMs),
    event.type ?? '',
    event.reason ?? '',
    (object.kind ?? '').toLowerCase() + (object.name ? `/${object.name}` : ''),
    object.fieldPath ?? '',
    (source?.component || event.reportingComponent || '') + (host ? `, ${host}` : ''),
    (event.message ?? '').trim(),
    age(firstSeen, nowMs),
    series ? (series.count ?? 0) : event.count || 1,
    event.metadata.name ?? '',
  ];
}

const kind = defineKind<Event>({
  group: '',
  version: 'v1',
  kind: 'Event',
  plural: 'events',
  shortNames: ['ev'],
  namespaced: true,
  schema: schemaName('core.v1', 'Event'),
  createOnUpdate: true,
  nameRule: pathSegmentName,
  validateUpdate: onUpdate(coreEvent),
  selectableFields: eventFields,
  row: eventRow,
});

/** For Events, metadata is validated last, and only if there are no other errors. */
export const eventKind = {
  ...kind,
  validate: (object: Parameters<typeof kind.validate>[0]) => {
    const found = collect((errors) => validateCreate(coreEvent, object as Event, errors));
    return found.length > 0 ? found : kind.validate(object);
  },
};
