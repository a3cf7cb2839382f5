// Writes CSV (RFC 4180) that spreadsheets open without changing any text.

/** Without a BOM, Excel reads the file in the system's legacy encoding. */
const BYTE_ORDER_MARK = '\uFEFF';
/** Matches text that a spreadsheet would convert: anything starting with a non-letter, booleans, and dates such as `May 5`. */
const CONVERTED = /^[^\p{L}]|^(?:true|false)\s*$|^(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[\s./-]*\d/iu;

/** Formats a cell, with a leading apostrophe to force text. Formulas after `;` or a tab get one too, because some locales split there. */
function formatCell(cell: string | number): string {
  if (typeof cell === 'number') return String(cell);
  const text = (CONVERTED.test(cell) ? `'${cell}` : cell).replaceAll(/(?<=[;\t\r\n])(?=[\s"]*[=+@-])/g, "'");
  return `"${text.replaceAll('"', '""')}"`;
}

export function formatCsv(rows: readonly (readonly (string | number)[])[]): string {
  return BYTE_ORDER_MARK + rows.map((row) => `${row.map(formatCell).join(',')}\r\n`).join('');
}
