import { jsonFieldFinder, type SoughtJsonField } from './find-json-field.ts';
import { protobufFieldFinder, type SoughtProtobufField } from './find-protobuf-field.ts';

export type SoughtField = SoughtJsonField | SoughtProtobufField;

/**
 * Returns a function that says whether a body has the field with the value. `null`: the body has another format.
 * `onField` is called when a body has the field, with any value.
 */
export function fieldFinder(sought: SoughtField, onField: () => void): (body: Uint8Array) => boolean | null {
  return sought.kind === 'json' ? jsonFieldFinder(sought, onField) : protobufFieldFinder(sought, onField);
}
