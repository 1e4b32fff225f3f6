/** Whether the text is exactly one subject token, such as a stream name. */
export function isToken(text: string): boolean {
  // Only ASCII whitespace divides a protocol line. All of it but the space is among the control characters.
  return text !== '' && text !== '*' && text !== '>' && !/[ \p{Cc}\p{Cs}.]/u.test(text);
}
