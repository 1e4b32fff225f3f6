import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { likelyFormats } from './body-format.ts';
import { detectCompression } from './compression.ts';
import { hexRow, hexRows } from './hex.ts';
import { jsonLines } from './json-lines.ts';
import { initialFolds, visibleLines, type BodyLine } from './lines.ts';
import { previewOf } from './preview.ts';
import { wrapText } from './text-lines.ts';
import { isReadable, textOf, textStart } from './utf8.ts';
import { valueLines } from './value-lines.ts';
import { zstdFrame, zstdParts } from './zstd.ts';

const bytes = (text: string) => new TextEncoder().encode(text);
const of = (...values: number[]) => new Uint8Array(values);

/** Serializes the lines back to JSON. */
function written(lines: readonly BodyLine[]): string {
  return lines
    .map(({ name, content, comma }) => {
      const value =
        content.kind === 'value'
          ? content.type === 'text'
            ? JSON.stringify(content.text)
            : content.text
          : content.bracket;
      return `${name === null ? '' : `${JSON.stringify(name)}:`}${value}${comma ? ',' : ''}`;
    })
    .join('');
}

describe('body text', () => {
  it('is valid UTF-8 or null, never text with replacement characters', () => {
    expect(textOf(bytes('grün'))).toBe('grün');
    expect(textOf(of(0x66, 0xff))).toBeNull();
    expect(textOf(of(0xef, 0xbb, 0xbf, 0x61))).toBe('\ufeffa');
  });

  it('may be truncated inside its last character', () => {
    const whole = bytes('aé€😀');
    for (let maximum = 1; maximum <= whole.length; maximum += 1) {
      const start = textStart(whole, maximum);
      expect(start !== null && 'aé€😀'.startsWith(start)).toBe(true);
    }
    expect(textStart(of(0x61, 0xff, 0x62, 0x63, 0x64, 0x65), 5)).toBeNull();
  });

  it('is unreadable with many control characters', () => {
    expect(isReadable('a\tb\r\nc')).toBe(true);
    expect(isReadable('\u0001\u0002a')).toBe(false);
    expect(isReadable(`a\u0000`)).toBe(false);
  });

  it('wraps at a fixed width, never inside a character', () => {
    expect(wrapText('ab\ncdefg\n', 3)).toEqual(['ab', 'cde', 'fg', '']);
    expect(wrapText('a😀b', 2)).toEqual(['a😀', 'b']);
  });
});

describe('a body preview', () => {
  it('is text if readable, otherwise bytes', () => {
    expect(previewOf(of())).toEqual({ kind: 'empty' });
    expect(previewOf(bytes('hello'))).toEqual({ kind: 'text', text: 'hello', cut: false });
    expect(previewOf(bytes('x'.repeat(200)))).toMatchObject({ kind: 'text', cut: true });
    expect(previewOf(of(0xff, 0x00))).toEqual({ kind: 'bytes', hex: 'ff 00', cut: false });
  });

  test.prop([fc.uint8Array({ maxLength: 400 }), fc.string()])(
    'is produced for any bytes without throwing',
    (body, type) => {
      previewOf(body);
      detectCompression(body, type);
      zstdFrame(body);
      expect([...zstdParts(body, 2 ** 32)].every((end) => end <= body.length)).toBe(true);
      expect(likelyFormats(body, type).length).toBeGreaterThan(0);
    },
  );
});

describe('the format of a body', () => {
  it('is detected from its header first, then from its bytes', () => {
    expect(likelyFormats(bytes('{"a":1}'), '')).toEqual(['json', 'text']);
    expect(likelyFormats(bytes('plain'), '')).toEqual(['text']);
    expect(likelyFormats(bytes('plain'), 'application/x-msgpack')).toEqual(['msgpack', 'text']);
    expect(likelyFormats(of(0x81, 0xa1, 0x61, 0x01, 0xff), '')).toEqual(['msgpack', 'cbor', 'hex']);
    expect(likelyFormats(of(0xa1, 0x61, 0x61, 0xff), '')).toEqual(['cbor', 'hex']);
    expect(likelyFormats(of(0xff, 0xfe), 'application/cbor')).toEqual(['cbor', 'hex']);
    expect(likelyFormats(of(0x00, 0x01), '')).toEqual(['hex']);
  });
});

describe('the compression of a body', () => {
  it('is detected from its first bytes', () => {
    expect(detectCompression(of(0x1f, 0x8b, 0x08, 0), '')).toBe('gzip');
    expect(detectCompression(of(0x28, 0xb5, 0x2f, 0xfd), '')).toBe('zstd');
    expect(detectCompression(of(0xff, 6, 0, 0, ...bytes('S2sTwO')), '')).toBe('s2');
    expect(detectCompression(of(0xff, 6, 0, 0, ...bytes('sNaPpY')), '')).toBe('snappy');
    expect(detectCompression(of(0x78, 0x9c, 0xff), '')).toBe('zlib');
  });

  it('is not detected for text that only resembles it, whatever the header says', () => {
    expect(detectCompression(bytes('x^2 + y^2'), '')).toBeNull();
    expect(detectCompression(bytes('plain'), 'gzip')).toBeNull();
    expect(detectCompression(of(0xff, 0xfe), 'zstd')).toBe('zstd');
    expect(detectCompression(of(0xff, 0xfe), '')).toBeNull();
  });
});

describe('the lines of a JSON document', () => {
  test.prop([fc.json()])('represent the same value as the text', (text) => {
    const lines = jsonLines(text);
    expect(lines).not.toBeNull();
    expect(JSON.parse(written(lines ?? []))).toEqual(JSON.parse(text));
  });

  it('keep every digit and every duplicate key', () => {
    expect(written(jsonLines('{"a": 12345678901234567890, "a":1.10, "b":[ ]}') ?? [])).toBe(
      '{"a":12345678901234567890,"a":1.10,"b":[]}',
    );
  });

  it('are null for invalid JSON, or JSON too deep or long to render', () => {
    expect(jsonLines('{"a":}')).toBeNull();
    expect(jsonLines('')).toBeNull();
    expect(jsonLines('['.repeat(300) + ']'.repeat(300))).toBeNull();
    expect(jsonLines(`[${'1,'.repeat(300_000)}1]`)).toBeNull();
  });

  it('start folded for a large document, with one line per fold', () => {
    const large = JSON.stringify({ rows: Array.from({ length: 300 }, (_, id) => ({ id, list: [1, 2] })) });
    const lines = jsonLines(large) ?? [];
    const folds = initialFolds(lines);
    const visible = visibleLines(lines, folds);
    expect(visible).toHaveLength(2 + 2 + 300);
    expect(visibleLines(lines, new Set())).toHaveLength(lines.length);
    expect(initialFolds(jsonLines('{"a":{"b":{"c":1}}}') ?? []).size).toBe(0);
  });
});

describe('the lines of a decoded value', () => {
  it('support maps with any keys, bytes, dates and large integers', () => {
    const value = new Map<unknown, unknown>([
      [1, of(0xde, 0xad)],
      ['d', new Date(0)],
      ['n', 2n ** 64n],
      [of(1), [null, true, undefined]],
    ]);
    expect(written(valueLines(value) ?? [])).toBe(
      '{"1":dead,"d":1970-01-01T00:00:00.000Z,"n":18446744073709551616,"01":[null,true,undefined]}',
    );
  });

  it('are null for a cyclic value', () => {
    const loop: unknown[] = [];
    loop.push(loop);
    expect(valueLines(loop)).toBeNull();
  });
});

describe('hex dump rows', () => {
  it('have an offset, hex digits and printable characters', () => {
    const body = bytes('0123456789abcdefg\n');
    expect(hexRows(body)).toBe(2);
    expect(hexRow(body, 0)).toEqual({
      offset: '00000000',
      hex: '30 31 32 33 34 35 36 37  38 39 61 62 63 64 65 66',
      text: '0123456789abcdef',
    });
    expect(hexRow(body, 1)).toEqual({ offset: '00000010', hex: '67 0a', text: 'g.' });
  });
});
