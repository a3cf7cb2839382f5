// events.k8s.io Events: the same objects as core Events, with different field names and stricter validation (models
// pkg/apis/events/v1/conversion.go and ValidateEventCreate).
import type { Event, EventsEvent } from '../generated/types.ts';
import { schemaName } from '../schema.ts';
import { subdomainName } from '../validation/names.ts';
import { defineKind } from './define.ts';
import { eventFields, eventRow } from './event.ts';
import { eventUpdate, newEvent } from '../validation/events.ts';
import { validateCreate, validateUpdate } from '../validation/updates.ts';
import { fromCoreEvent, toCoreEvent } from './event-conversion.ts';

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
  validate: (event, errors) => validateCreate(newEvent, toCoreEvent(event), errors),
  validateUpdate: (next, old, errors, checks) => validateUpdate(eventUpdate, toCoreEvent(next), toCoreEvent(old), errors, checks),
  selectableFields: fieldsOf,
  row: (event, nowMs) => eventRow(toCoreEvent(event), nowMs),
});
