// Writes CSV (RFC 4180) that spreadsheets open without changing any text.

/** Without it, Excel reads the file in the system's legacy encoding. */
const BYTE_ORDER_MARK = '\uFEFF';
/** Formulas, numbers and most dates start with something other than a letter. The rest are booleans and dates such as `May 5`. */
const CONVERTED = /^[^\p{L}]|^(?:true|false)\s*$|^(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[\s./-]*\d/iu;

/** A leading apostrophe makes a cell text. It also follows `;` and tabs before a formula, where some locales split a line. */
function formatCell(cell: string | number): string {
  if (typeof cell === 'number') return String(cell);
  const text = (CONVERTED.test(cell) ? `'${cell}` : cell).replaceAll(/(?<=[;\t\r\n])(?=[\s"]*[=+@-])/g, "'");
  return `"${text.replaceAll('"', '""')}"`;
}

export function formatCsv(rows: readonly (readonly (string | number)[])[]): string {
  return BYTE_ORDER_MARK + rows.map((row) => `${row.map(formatCell).join(',')}\r\n`).join('');
}
