// Converts between the Events of the core group and those of events.k8s.io.
import type { Event, EventsEvent } from '../generated/types.ts';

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
