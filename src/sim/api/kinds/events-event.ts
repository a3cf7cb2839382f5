// events.k8s.io Events: the same objects as core Events, with different field names and stricter validation (models
// pkg/apis/events/v1/conversion.go and ValidateEventCreate).
import type { Event, EventsEvent } from '../generated/types.ts';
import { internalForm } from '../internal-form.ts';
import { jsonEqual } from '../json-equal.ts';
import { schemaName } from '../schema.ts';
import type { Errors } from '../validation/field.ts';
import { Path } from '../validation/field.ts';
import { immutable, metadataPath, validateObjectMeta, validateStandardFinalizer } from '../validation/metadata.ts';
import { subdomainName } from '../validation/names.ts';
import { defineKind } from './define.ts';
import { eventFields, eventRow, validateLegacyEvent } from './event.ts';

type Draft<T> = { -readonly [member in keyof T]: T[member] };

/** Converts to a core Event. Copies fields one by one, because events are frequent and filtering a field list is ten times slower. */
export function toCoreEvent(event: EventsEvent): Event {
  const { reason, note, deprecatedCount, type, series, action, related } = event;
  const core = {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: event.metadata,
    involvedObject: event.regarding ?? {},
    source: event.deprecatedSource ?? {},
    firstTimestamp: event.deprecatedFirstTimestamp ?? null,
    lastTimestamp: event.deprecatedLastTimestamp ?? null,
    eventTime: event.eventTime ?? null,
  } as Draft<Event>;
  if (reason) core.reason = reason;
  if (note) core.message = note;
  if (deprecatedCount) core.count = deprecatedCount;
  if (type) core.type = type;
  if (series) core.series = series;
  if (action) core.action = action;
  if (related) core.related = related;
  core.reportingComponent = event.reportingController ?? '';
  core.reportingInstance = event.reportingInstance ?? '';
  return core;
}

export function fromCoreEvent(core: Event): EventsEvent {
  const { series, reportingComponent, reportingInstance, action, reason, related, message, type, count } = core;
  const event = {
    apiVersion: 'events.k8s.io/v1',
    kind: 'Event',
    metadata: core.metadata,
    eventTime: core.eventTime ?? null,
    deprecatedFirstTimestamp: core.firstTimestamp ?? null,
    deprecatedLastTimestamp: core.lastTimestamp ?? null,
  } as Draft<EventsEvent>;
  if (series) event.series = series as NonNullable<EventsEvent['series']>;
  if (reportingComponent) event.reportingController = reportingComponent;
  if (reportingInstance) event.reportingInstance = reportingInstance;
  if (action) event.action = action;
  if (reason) event.reason = reason;
  if (related) event.related = related;
  if (message) event.note = message;
  if (type) event.type = type;
  if (count) event.deprecatedCount = count;
  event.regarding = core.involvedObject;
  event.deprecatedSource = core.source ?? {};
  return event;
}

function validateSeries({ series }: Event, errors: Errors): void {
  if (series === undefined) return;
  if ((series.count ?? 0) < 2) errors.invalid('series.count', '', 'should be at least 2');
  if (!series.lastObservedTime) errors.required('series.lastObservedTime');
}

function validateNew(event: Event, errors: Errors): void {
  validateSeries(event, errors);
  if (!event.eventTime) errors.required('eventTime');
  if (event.type !== 'Normal' && event.type !== 'Warning') errors.invalid('type', '', `has invalid value: ${event.type ?? ''}`);
  const unset = 'needs to be unset';
  if (event.firstTimestamp) errors.invalid('firstTimestamp', '', unset);
  if (event.lastTimestamp) errors.invalid('lastTimestamp', '', unset);
  if (event.count) errors.invalid('count', '', unset);
  if (event.source?.component || event.source?.host) errors.invalid('source', '', unset);
}

/** Listed in comparison order. The real server compares `reason` twice. */
const immutableFields = [
  'reason',
  'message',
  'source',
  'firstTimestamp',
  'lastTimestamp',
  'count',
  'reason',
  'type',
  'eventTime',
  'action',
  'related',
] as const;

function validateChanges(next: Event, old: Event, errors: Errors): void {
  if (!jsonEqual(next.series, old.series)) validateSeries(next, errors);
  immutable(
    next.involvedObject,
    old.involvedObject,
    new Path('involvedObject'),
    errors,
    internalForm(next.involvedObject, 'core.ObjectReference'),
  );
  for (const name of immutableFields) {
    const shown =
      name === 'source'
        ? internalForm(next.source, 'core.EventSource')
        : name === 'related'
          ? next.related && internalForm(next.related, 'core.ObjectReference')
          : (next[name] ?? (name === 'count' ? 0 : name.endsWith('Time') || name.endsWith('Timestamp') ? null : ''));
    immutable(next[name] ?? null, old[name] ?? null, new Path(name), errors, shown);
  }
  immutable(next.reportingComponent ?? '', old.reportingComponent ?? '', new Path('reportingController'), errors);
  immutable(next.reportingInstance ?? '', old.reportingInstance ?? '', new Path('reportingInstance'), errors);
}

/** Returns the selectable fields under their events.k8s.io names. */
function fieldsOf(event: EventsEvent): Readonly<Record<string, string>> {
  const out: Record<string, string> = {};
  for (const [name, value] of Object.entries(eventFields(toCoreEvent(event)))) {
    if (name === 'source') continue;
    out[name === 'reportingComponent' ? 'reportingController' : name.replace(/^involvedObject\./, 'regarding.')] = value;
  }
  return out;
}

export const eventsEventKind = defineKind<EventsEvent>({
  group: 'events.k8s.io',
  version: 'v1',
  kind: 'Event',
  plural: 'events',
  shortNames: ['ev'],
  namespaced: true,
  schema: schemaName('events.v1', 'Event'),
  createOnUpdate: true,
  nameRule: subdomainName,
  storedAs: { apiVersion: 'v1', kind: 'Event', toStored: toCoreEvent, fromStored: (stored) => fromCoreEvent(stored as Event) },
  checksMetadata: false,
  validate: (event, errors) => {
    const core = toCoreEvent(event);
    validateLegacyEvent(core, 'reportingController', errors);
    validateObjectMeta(event.metadata, true, subdomainName, metadataPath, errors);
    event.metadata.finalizers?.forEach((name, i) => validateStandardFinalizer(name, metadataPath.child('finalizers').index(i), errors));
    validateNew(core, errors);
  },
  validateUpdate: (next, old, errors, checks) => {
    validateLegacyEvent(toCoreEvent(next), 'reportingController', errors);
    checks.metadata();
    validateChanges(toCoreEvent(next), toCoreEvent(old), errors);
  },
  selectableFields: fieldsOf,
  row: (event, nowMs) => eventRow(toCoreEvent(event), nowMs),
});
