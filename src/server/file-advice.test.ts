import { expect, it } from 'vitest';
import { adviceOnFile } from './file-advice.ts';

const FILE = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\n';

it.each([
  [FILE.replace('  ', '\t'), /^hint: a\.yaml: Line 4 is indented with a tab.*\n$/],
  [`\`\`\`yaml\n${FILE}\`\`\`\n`, /Line 1 comes from the page you copied/],
  [FILE.replace('  ', '\u00a0\u00a0'), /Line 4 has a character that only looks like a space/],
  [FILE.replaceAll('\n', '\r'), /Line 1 ends with a carriage return/],
  [FILE.replaceAll('\n', '\r\n'), /^$/],
])('advises on %j', (text, hint) => {
  expect(adviceOnFile('a.yaml', text)).toMatch(hint);
});
