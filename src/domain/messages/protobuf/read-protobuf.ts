import type { JsonValue } from '@bufbuild/protobuf';
import { err } from '#lib/result.ts';
import { maxBinaryDecodeBytes } from '#domain/messages/bodies/body-format.ts';
import { numberedFields } from '#domain/messages/bodies/protobuf-fields.ts';
import { textStart, isPlainText } from '#domain/messages/bodies/utf8.ts';
import type { DecodeFault, ProtobufTypes } from './protobuf-types.ts';
import type { TypeRule } from './schemas.ts';
import { type BodyOrigin, typeByRules } from './type-rules.ts';

/** What an account has to read bodies with. */
export interface AccountTypes {
  readonly rules: readonly TypeRule[];
  /** `null`: it has no schema files. */
  readonly types: ProtobufTypes | null;
}

export interface ProtobufReading {
  /** `null`: the body is not Protobuf at all, or too large. */
  readonly json: JsonValue | null;
  /** `null`: the fields have only their numbers. */
  readonly type: string | null;
  readonly isGuess: boolean;
  /** The type that was ruled or chosen, if the body cannot be read as that. */
  readonly misfit: (DecodeFault & { readonly type: string }) | null;
}

/** Reads a body as the chosen type, or that of its rule, or the likeliest one, or else by its field numbers. */
export function readAsProtobuf(
  { rules, types }: AccountTypes,
  origin: BodyOrigin,
  body: Uint8Array,
  chosen: string | null = null,
): ProtobufReading {
  if (body.length > maxBinaryDecodeBytes) return { json: null, type: null, isGuess: false, misfit: null };
  const named = chosen ?? typeByRules(rules, origin);
  const type = named ?? types?.guess(body) ?? '';
  const decoded = type === '' ? null : (types?.decode(type, body) ?? err({ kind: 'unknownType' } as const));
  if (decoded?.ok) return { json: decoded.value, type, isGuess: named === null, misfit: null };
  const misfit = decoded && named !== null ? { ...decoded.error, type } : null;
  return { json: numberedFields(body), type: null, isGuess: false, misfit };
}

/** Whether Protobuf is the likeliest format of a body: a rule says so, or it can be read so and is not text. */
export function isLikelyProtobuf({ json, type, isGuess }: ProtobufReading, body: Uint8Array): boolean {
  if (type !== null && !isGuess) return true;
  const text = textStart(body, 4096);
  // Text that starts with a line feed can look like one field. A message that has only text in it needs a type to count.
  return (
    json !== null && body.length > 0 && (text === null || !isPlainText(type === null ? text.replace(/^\n+/, '') : text))
  );
}
