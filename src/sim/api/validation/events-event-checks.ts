// Validation for kinds/events-event.ts.
import type { Event, EventsEvent } from '../generated/types.ts';
import { internalForm } from '../internal-form.ts';
import { jsonEqual } from '../json-equal.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { immutable, metadataPath, validateObjectMeta, validateStandardFinalizer } from './metadata.ts';
import { subdomainName } from './names.ts';
import { validateLegacyEvent } from './event-checks.ts';
import type { UpdateChecks } from '../kinds/define.ts';
import { toCoreEvent } from '../kinds/event-conversion.ts';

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

export function validateEventsEventCreate(event: EventsEvent, errors: Errors): void {
  const core = toCoreEvent(event);
  validateLegacyEvent(core, 'reportingController', errors);
  validateObjectMeta(event.metadata, true, subdomainName, metadataPath, errors);
  event.metadata.finalizers?.forEach((name, i) => validateStandardFinalizer(name, metadataPath.child('finalizers').index(i), errors));
  validateNew(core, errors);
}

export function validateEventsEventUpdate(next: EventsEvent, old: EventsEvent, errors: Errors, checks: UpdateChecks): void {
  validateLegacyEvent(toCoreEvent(next), 'reportingController', errors);
  checks.metadata();
  validateChanges(toCoreEvent(next), toCoreEvent(old), errors);
}
