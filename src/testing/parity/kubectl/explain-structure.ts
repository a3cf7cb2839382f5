const HEADING = /^[A-Z][A-Z ]*:/;
const FIELD = /^ +\S+\t<|^(  )+enum: /;

/**
 * Reduces the output of `kubectl explain` to its headings, fields, types and enum values. Descriptions are dropped, because ours
 * come from a client library and differ from the server's; only the presence of the main description is recorded.
 */
export function explainStructure(output: string): readonly string[] {
  let heading = '';
  return output.split('\n').flatMap((line, index, lines) => {
    if (HEADING.test(line)) return [(heading = line)];
    if (lines[index - 1] === 'DESCRIPTION:') return /^\s*(<empty>)?$/.test(line) ? [line] : ['(text)'];
    if (heading === 'ENUM:') return line === '' ? [] : [line];
    return heading === 'FIELDS:' && FIELD.test(line) ? [line] : [];
  });
}
