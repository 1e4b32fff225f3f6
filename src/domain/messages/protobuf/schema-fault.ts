/** Why schema files cannot be used. `line` is `null` for a descriptor set, and where a whole file is meant. */
export type SchemaFault = { readonly file: string; readonly line: number | null } &
  /** `detail`: the parser's own words. */
  (
    | { readonly kind: 'syntax' | 'invalid'; readonly detail: string }
    /** `imports`: those of the file that are not among the files. */
    | { readonly kind: 'unknownType'; readonly name: string; readonly imports: readonly string[] }
    | { readonly kind: 'duplicate'; readonly name: string; readonly other: string }
    | { readonly kind: 'fileTooLarge' | 'allTooLarge'; readonly limit: number }
    | { readonly kind: 'notSchema' | 'notUnicode' | 'circle' }
  );
