/** The items of a list of addresses. People leave a comma at its end, or separate with spaces or semicolons. */
export function commaList(list: string): readonly string[] {
  // A list without any item yields an empty one, which is refused as an address instead of being ignored.
  return list.match(/[^\s,;]+/g) ?? [''];
}
