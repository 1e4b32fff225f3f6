/** Says which type some messages have. The first rule that matches a message applies. */
export interface TypeRule {
  readonly by: 'subject' | 'header';
  /** A subject with wildcards, or a header as `Name` or `Name: value`. */
  readonly match: string;
  /** The full name of a message type. Empty: the header's value names it. */
  readonly type: string;
}

/** The Protobuf schemas of one account. The engine only stores them, and pages decode with them. */
export interface ProtobufSchemas {
  /** Counts the changes, so that two people cannot overwrite each other's. */
  readonly revision: number;
  /** A `FileDescriptorSet` in Base64, without the well-known types. Empty: there are no files. */
  readonly descriptors: string;
  readonly rules: readonly TypeRule[];
}

export const noSchemas: ProtobufSchemas = { revision: 0, descriptors: '', rules: [] };

/** `changed`: another person has saved since the revision was read. */
export type SchemasSaved = 'saved' | 'changed' | 'notSaved';

/** Of all files of an account once they are compiled, which drops their comments and options. */
export const maxSchemaBytes = 1024 * 1024;
export const maxDescriptorsLength = Math.ceil(maxSchemaBytes / 3) * 4;
export const maxTypeRules = 200;
export const maxRuleLength = 512;
