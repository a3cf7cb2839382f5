// Validation for kinds/volume-attachment.ts.
import type { VolumeAttachment, VolumeError } from '../generated/types.ts';
import { validateDriverName } from './drivers.ts';
import type { Errors } from './field.ts';
import { byteLength, Path } from './field.ts';
import { immutable } from './metadata.ts';
import { dns1123Subdomain, rangeMessage } from './names.ts';
import { validateInlineVolumeSpec } from './persistent-volume.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const maxMetadataBytes = 256 * 1024;
const maxMessageBytes = 1024;
const specPath = new Path('spec');
const statusPath = new Path('status');

function validateError(error: VolumeError | undefined, path: Path, errors: Errors): void {
  if (error === undefined) return;
  if (byteLength(error.message ?? '') > maxMessageBytes) errors.tooLong(path.child('message'), maxMetadataBytes);
  if ((error.errorCode ?? 0) < 0) errors.invalid(path.child('errorCode'), error.errorCode, rangeMessage(0, 2_147_483_647));
}

export function validateAttachment(attachment: VolumeAttachment, errors: Errors): void {
  const { spec, status } = attachment;
  validateDriverName(spec?.attacher ?? '', specPath.child('attacher'), errors);
  const sourcePath = specPath.child('source');
  const name = spec?.source?.persistentVolumeName;
  const inline = spec?.source?.inlineVolumeSpec;
  if (name === undefined && inline === undefined)
    errors.required(sourcePath, 'must specify exactly one of inlineVolumeSpec and persistentVolumeName');
  else if (name !== undefined && inline !== undefined)
    errors.forbidden(sourcePath, 'must specify exactly one of inlineVolumeSpec and persistentVolumeName');
  else if (name === '') errors.required(sourcePath.child('persistentVolumeName'), 'must specify non empty persistentVolumeName');
  else if (inline !== undefined) validateInlineVolumeSpec(inline, sourcePath.child('inlineVolumeSpec'), errors);
  const node = spec?.nodeName ?? '';
  errors.invalidAll(specPath.child('nodeName'), node, dns1123Subdomain(node));
  let size = 0;
  for (const [key, value] of Object.entries(status?.attachmentMetadata ?? {})) size += byteLength(key) + byteLength(value);
  if (size > maxMetadataBytes) errors.tooLong(statusPath.child('attachmentMetadata'), maxMetadataBytes);
  validateError(status?.attachError, statusPath.child('attachError'), errors);
  validateError(status?.detachError, statusPath.child('detachError'), errors);
  if (name !== undefined) errors.invalidAll('spec.source.persistentVolumeName', name, dns1123Subdomain(name));
}

/** Formats the spec for the immutability error. */
function specForError(attachment: VolumeAttachment): unknown {
  const { spec } = attachment;
  return {
    Attacher: spec?.attacher ?? '',
    Source: { PersistentVolumeName: spec?.source?.persistentVolumeName ?? null, InlineVolumeSpec: spec?.source?.inlineVolumeSpec ?? null },
    NodeName: spec?.nodeName ?? '',
  };
}

export function validateVolumeAttachmentUpdate(next: VolumeAttachment, old: VolumeAttachment, errors: Errors, checks: UpdateChecks): void {
  checks.all();
  immutable(next.spec, old.spec, specPath, errors, specForError(next));
}

export function validateVolumeAttachmentStatusWrite(
  next: VolumeAttachment,
  old: VolumeAttachment,
  errors: Errors,
  checks: UpdateChecks,
): void {
  checks.all();
  immutable(next.spec, old.spec, specPath, errors, specForError(next));
}
