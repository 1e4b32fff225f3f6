/**
 * Matches where a spreadsheet would start a formula: at the start of a cell, ignoring quotes and spaces. It may also
 * treat any semicolon, tab or line break as the end of a cell.
 */
const formula = /(?<=^|[;\t\r\n])(?=["\s]*[=+\-@\t\r＝＋－＠])/g;

/**
 * Formats one field, quoted if needed. Names come from the cluster, so they are escaped to keep spreadsheets from
 * running them as formulas.
 */
export function escapeCsvField(text: string): string {
  const safe = /^-?\d+$/.test(text) ? text : text.replace(formula, "'");
  return /[",\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
