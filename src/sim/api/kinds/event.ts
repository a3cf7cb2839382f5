// Events of the core group (models pkg/registry/core/event and pkg/apis/core/validation/events.go).
import type { Event } from '../generated/types.ts';
import { schemaName } from '../schema.ts';
import { pathSegmentName } from '../validation/names.ts';
import { collect } from '../validation/metadata.ts';
import { defineKind } from './define.ts';
import { validateLegacyEvent, eventRow } from '../validation/event-checks.ts';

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
  validateUpdate: (next, _old, errors) => validateLegacyEvent(next, 'reportingComponent', errors),
  selectableFields: eventFields,
  row: eventRow,
});

/** For Events, metadata is validated last, and only if there are no other errors. */
export const eventKind = {
  ...kind,
  validate: (object: Parameters<typeof kind.validate>[0]) => {
    const found = collect((errors) => validateLegacyEvent(object as Event, 'reportingComponent', errors));
    return found.length > 0 ? found : kind.validate(object);
  },
};
