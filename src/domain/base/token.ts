/** Whether the text is exactly one subject token, such as a stream name. */
export function isToken(text: string): boolean {
  // Rejects any whitespace, control characters, lone surrogates, the separator and the wildcards.
  return text !== '' && text !== '*' && text !== '>' && !/[\s\p{Cc}\p{Cs}.]/u.test(text);
}
