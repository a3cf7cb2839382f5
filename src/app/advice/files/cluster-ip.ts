// A Service that was exported from another cluster keeps its address, which this cluster may be unable to give it.
import { type Pair, type YAMLMap, isScalar, isSeq, parseDocument, visit } from 'yaml';
import { splitDocuments } from '#lib/yaml/locate-field.ts';
import { type Edit, applyEdits, shiftEdit } from '#lib/base/text-edits.ts';
import { type TextRange, offsetsOf, rangeOf } from '#lib/base/text-range.ts';
import { refusedClusterIp, remedyFor } from '../remedies.ts';
import { type Advice, MAX_FILE_LENGTH } from './documents.ts';
import { spanOf } from './schema-errors.ts';

const isAddressField = ({ key }: Pair): boolean => ['clusterIP', 'clusterIPs'].includes(String(key));

function hasAddress({ value }: Pair, address: string): boolean {
  const first = isSeq(value) ? value.items[0] : value;
  return isScalar(first) && first.value === address;
}

/** Finds the spec of the Service that asks for an address. The document may be a List of several. */
function findSpec(source: string, address: string): YAMLMap | undefined {
  let spec: YAMLMap | undefined;
  visit(parseDocument(source, { logLevel: 'silent', uniqueKeys: false }), {
    Map(_, map) {
      if (map.items.some((pair) => isAddressField(pair) && hasAddress(pair, address))) spec = map;
    },
  });
  return spec;
}

/** Removes a field with its lines, or between braces with the comma after it. */
function removalOf(source: string, map: YAMLMap, pair: Pair): Edit {
  const [keyStart] = spanOf(pair.key);
  const next = map.items[map.items.indexOf(pair) + 1];
  if (map.flow) return { start: keyStart, end: next ? spanOf(next.key)[0] : spanOf(pair.value)[1], text: '' };

  const valueEnd = source.slice(0, spanOf(pair.value)[1]).trimEnd().length;
  return { start: source.lastIndexOf('\n', keyStart) + 1, end: source.indexOf('\n', valueEnd) + 1 || source.length, text: '' };
}

/** Advises on a refused cluster IP. The Fix removes two optional fields, which are the ones that the API server refused. */
export function clusterIpAdvice(text: string, range: TextRange, errorMessage: string): Advice | undefined {
  const address = refusedClusterIp(errorMessage);
  if (address === undefined) return undefined;

  const [offset] = offsetsOf(text, range);
  const slice = splitDocuments(text).find(({ end }) => offset < end);
  if (!slice || slice.end - slice.start > MAX_FILE_LENGTH) return undefined;

  const source = text.slice(slice.start, slice.end);
  const spec = findSpec(source, address);
  if (!spec) return undefined;

  const fields = spec.items.filter(isAddressField);
  const edits = fields.map((pair) => shiftEdit(removalOf(source, spec, pair), slice.start));
  const [start, end] = spanOf(fields[0]?.key);
  // Without its last field, an object between braces would end in a comma, which JSON forbids.
  const canRemove = !spec.flow || fields.at(-1) !== spec.items.at(-1);
  return {
    sentence: remedyFor(errorMessage) ?? '',
    range: rangeOf(text, [slice.start + start, slice.start + end]),
    mended: canRemove ? () => applyEdits(text, edits) : undefined,
  };
}
