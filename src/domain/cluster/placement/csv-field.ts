/**
 * Where a spreadsheet would begin a formula: at the beginning of a cell, quotation marks and blanks aside. It may take
 * semicolons, tabs and ends of lines for the end of one, too, whatever stands around them.
 */
const formula = /(?<=^|[;\t\r\n])(?=["\s]*[=+\-@\t\r＝＋－＠])/g;

/** One field of a line: quoted where needed. Names come from the cluster: none may run as a formula where it is opened. */
export function escapeCsvField(text: string): string {
  const safe = /^-?\d+$/.test(text) ? text : text.replace(formula, "'");
  return /[",\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
