const words = ['audit', 'policy', 'required'];

/** Whether an unknown field may be meant as the audit setting, judging by its name or contents. */
export function maybeAudit(name: string, value: unknown): boolean {
  const key = name.toLowerCase();
  if (/audit|policy/.test(key) || words.some((word) => isOneTypoApart(key, word))) return true;
  if (typeof value === 'string') return isOneTypoApart(value.trim().toLowerCase(), 'required');
  return (
    typeof value === 'object' && value !== null && Object.entries(value).some(([at, part]) => maybeAudit(at, part))
  );
}

/** Equal except for one extra, missing or wrong letter, or two swapped ones. */
function isOneTypoApart(text: string, word: string): boolean {
  const shorterLength = Math.min(text.length, word.length);
  let start = 0;
  while (start < shorterLength && text[start] === word[start]) start += 1;
  let end = 0;
  while (end < shorterLength - start && text.at(-1 - end) === word.at(-1 - end)) end += 1;
  const [left, right] = [text, word].map((one) => one.slice(start, one.length - end));
  if (left === undefined || right === undefined) return false;
  return (
    Math.max(left.length, right.length) < 2 || (left.length === 2 && left === `${right.slice(1)}${right.charAt(0)}`)
  );
}
