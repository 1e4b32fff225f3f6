/** Whether the text is exactly one subject token, such as a stream name. */
export function isToken(text: string): boolean {
  // Rejects the protocol's whitespace, control characters, lone surrogates, the separator and the wildcards.
  return text !== '' && text !== '*' && text !== '>' && !/[ \p{Cc}\p{Cs}.]/u.test(text);
}
