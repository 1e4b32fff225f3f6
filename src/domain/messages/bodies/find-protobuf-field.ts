/*
 * The engine has no schemas and no Protobuf library. A page turns names and a value into numbers and bytes, and this
 * compares them with what is stored.
 */

/** A field number with the value that it must have. */
export interface WireValue {
  readonly number: number;
  /** Any of these. The bytes are without the tag and the length. */
  readonly encodings: readonly { readonly wireType: number; readonly bytes: Uint8Array }[];
  /** The value is the field's default, which encoders leave out. */
  readonly isDefault: boolean;
  /** The field is a list of numbers, which may be packed into one value. */
  readonly mayBePacked: boolean;
}

/** A field that holds a message. `key`: the field is a map, of which only the entry with this key counts. */
export interface WireParent {
  readonly number: number;
  readonly key: WireValue | null;
}

export interface SoughtProtobufField {
  readonly kind: 'protobuf';
  /** From the outermost message inwards. */
  readonly parents: readonly WireParent[];
  readonly value: WireValue;
}

const [varint, bit64, lengthDelimited, bit32] = [0, 1, 2, 5];

interface Occurrence {
  readonly wireType: number;
  readonly data: Uint8Array;
}

export function protobufFieldFinder(
  { parents, value }: SoughtProtobufField,
  onField?: () => void,
): (body: Uint8Array) => boolean | null {
  const has = (message: Uint8Array, depth: number): boolean | null => {
    const parent = parents[depth];
    if (parent === undefined) return hasValue(message, value, onField);
    const isMatch = ({ wireType, data }: Occurrence) =>
      wireType === lengthDelimited && (parent.key === null || hasValue(data, parent.key)) && has(data, depth + 1);
    return occurrences(message, parent.number)?.some(isMatch) ?? null;
  };
  return (body) => has(body, 0);
}

function hasValue(
  message: Uint8Array,
  { number, encodings, isDefault, mayBePacked }: WireValue,
  onField?: () => void,
): boolean | null {
  const found = occurrences(message, number);
  if (found === null) return null;
  if (found.length > 0) onField?.();
  if (isDefault) return found.every(({ data }) => data.every((byte) => byte === 0));
  return found.some(({ wireType, data }) =>
    encodings.some(({ wireType: wanted, bytes }) => {
      const isAt = (start: number) => bytes.every((byte, at) => data[start + at] === byte);
      if (wireType === wanted) return data.length === bytes.length && isAt(0);
      // In a packed list, a varint starts after a byte without the high bit, and others at a multiple of their size.
      const isStart = (at: number) => (wanted === varint ? (data[at - 1] ?? 0) < 0x80 : at % bytes.length === 0);
      return mayBePacked && wireType === lengthDelimited && data.some((_, at) => isStart(at) && isAt(at));
    }),
  );
}

/** `null`: the bytes are not a Protobuf message, or one with groups. */
function occurrences(message: Uint8Array, number: number): readonly Occurrence[] | null {
  const found: Occurrence[] = [];
  let at = 0;
  const readVarint = () => {
    let value = 0;
    for (let unit = 1, byte = 0x80; byte >= 0x80; unit *= 0x80) {
      byte = message[at++] ?? 0;
      value += (byte & 0x7f) * unit;
    }
    return value;
  };
  while (at < message.length) {
    const tag = readVarint();
    const wireType = tag % 8;
    const size = wireType === lengthDelimited ? readVarint() : wireType === bit64 ? 8 : wireType === bit32 ? 4 : NaN;
    const start = at;
    if (wireType === varint) readVarint();
    else at += size;
    if (tag < 8) return null;
    if (tag - wireType === number * 8) found.push({ wireType, data: message.subarray(start, at) });
  }
  return at === message.length ? found : null;
}
