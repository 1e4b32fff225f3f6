import { useEffect, useState } from 'react';
import type { BodyFormat } from '#domain/messages/bodies/body-format.ts';
import { hexRow, hexRows } from '#domain/messages/bodies/hex.ts';
import { lineText, type BodyLine } from '#domain/messages/bodies/lines.ts';
import { textOf } from '#domain/messages/bodies/utf8.ts';
import { decodeBodyLines } from './decode-body.ts';

export interface Body {
  readonly bytes: Uint8Array;
  /** Its lines as Protobuf, which takes the account's schemas to read. */
  readonly protobuf: readonly BodyLine[] | null;
}

interface DecodedBodies {
  readonly form: BodyFormat;
  /** For each body, the lines of a structured format; `null` if the bytes are not in that format or are too large. */
  readonly lines: readonly (readonly BodyLine[] | null)[];
}

/** Decodes bodies with the first format that fits all, falling back to the last. Returns `null` while decoding. */
export function useDecodedBodies(bodies: readonly Body[], wanted: readonly BodyFormat[]): DecodedBodies | null {
  const key = wanted.join(' ');
  const [read, setRead] = useState<{
    readonly bodies: readonly Body[];
    readonly key: string;
    readonly value: DecodedBodies;
  } | null>(null);
  useEffect(() => {
    let current = true;
    void firstThatReads(bodies, wanted).then((value) => {
      if (current) setRead({ bodies, key, value });
    });
    return () => {
      current = false;
    };
    // `key` identifies the list of formats.
    // oxlint-disable-next-line react-hooks/exhaustive-deps
  }, [bodies, key]);
  // New schemas give the same bytes other lines. Meanwhile the old ones stay, and with them the focus.
  const isCurrent = read?.key === key && read.bodies.length === bodies.length;
  return isCurrent && read.bodies.every(({ bytes }, at) => bytes === bodies[at]?.bytes) ? read.value : null;
}

async function firstThatReads(bodies: readonly Body[], wanted: readonly BodyFormat[]): Promise<DecodedBodies> {
  for (const form of wanted) {
    if (form === 'hex' || form === 'text') return { form, lines: [] };
    const lines =
      form === 'protobuf'
        ? bodies.map(({ protobuf }) => protobuf)
        : await Promise.all(bodies.map(({ bytes }) => decodeBodyLines(form, bytes)));
    if (!lines.includes(null)) return { form, lines };
  }
  return { form: wanted.at(-1) ?? 'hex', lines: [] };
}

/** A body as lines of text in a format. `null`: it does not have that format. */
export function textLines(
  form: BodyFormat,
  bytes: Uint8Array,
  lines: readonly BodyLine[] | null,
): readonly string[] | null {
  if (form === 'hex') return Array.from({ length: hexRows(bytes) }, (_, row) => hexRow(bytes, row).hex);
  return (form === 'text' ? textOf(bytes)?.split('\n') : lines?.map(lineText)) ?? null;
}
