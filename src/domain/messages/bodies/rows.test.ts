import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { likelyFormats } from './body-format.ts';
import { hexRow, hexRows } from './hex.ts';
import { previewOf } from './preview.ts';
import { wrapText } from './text-lines.ts';

const anyBytes = fc.uint8Array({ maxLength: 100 });

describe('hex dump rows', () => {
  test.prop([anyBytes])('contain every byte once, sixteen per row, at the right offset', (body) => {
    const rows = Array.from({ length: hexRows(body) }, (_, row) => hexRow(body, row));
    expect(rows.flatMap(({ hex }) => hex.split(/ +/)).map((pair) => parseInt(pair, 16))).toEqual([...body]);
    expect(rows.map(({ text }) => text).join('')).toHaveLength(body.length);
    rows.forEach(({ offset, text }, row) => {
      expect(parseInt(offset, 16)).toBe(row * 16);
      expect(text).toMatch(/^[ -~]{1,16}$/);
    });
  });

  it('handle offsets beyond four gigabytes and empty input', () => {
    expect(hexRows(new Uint8Array())).toBe(0);
    expect(hexRow(new Uint8Array(), 0)).toEqual({ offset: '00000000', hex: '', text: '' });
    expect(hexRow(new Uint8Array(), 2 ** 28).offset).toBe('100000000');
    // The gap between the halves appears only if there is a second half.
    expect(hexRow(new Uint8Array(8), 0).hex).toBe('00 00 00 00 00 00 00 00');
    expect(hexRow(new Uint8Array(9), 0).hex).toBe('00 00 00 00 00 00 00 00  00');
  });
});

describe('wrapped lines', () => {
  const anyText = fc.array(fc.constantFrom('a', 'é', '漢', '😀', '\n', '\r', ' ')).map((parts) => parts.join(''));

  test.prop([anyText, fc.integer({ min: 1, max: 8 })])(
    'lose nothing, split no character and respect the maximum width',
    (text, columns) => {
      const lines = wrapText(text, columns);
      expect(lines.join('').replaceAll('\n', '')).toBe(text.replaceAll('\n', ''));
      for (const line of lines) {
        expect(line).not.toMatch(/\p{Cs}/u);
        expect(line.length).toBeLessThanOrEqual(columns + 1);
      }
    },
  );

  it('are computed quickly for text without line breaks', () => {
    expect(wrapText('x'.repeat(4_000_000), 120)).toHaveLength(Math.ceil(4_000_000 / 120));
    expect(wrapText('\n'.repeat(1_000_000), 120)).toHaveLength(1_000_001);
  });
});

describe('a body preview', () => {
  it('is truncated exactly when there is more than is shown', () => {
    expect(previewOf(new Uint8Array(160).fill(0x61))).toMatchObject({ kind: 'text', cut: false });
    expect(previewOf(new Uint8Array(161).fill(0x61))).toMatchObject({ text: 'a'.repeat(160), cut: true });
    expect(previewOf(new Uint8Array(24).fill(0xff))).toMatchObject({ kind: 'bytes', cut: false });
    expect(previewOf(new Uint8Array(25).fill(0xff))).toMatchObject({ hex: 'ff '.repeat(24).trim(), cut: true });
  });

  it('of text stays text, whichever character is cut', () => {
    for (const character of ['é', '€', '😀'])
      for (let before = 156; before <= 160; before += 1) {
        const text = 'a'.repeat(before) + character.repeat(9);
        const preview = previewOf(new TextEncoder().encode(text));
        expect(preview.kind === 'text' && text.startsWith(preview.text)).toBe(true);
      }
  });
});

describe('the likely formats of a body', () => {
  const opaque = (first: number) => new Uint8Array([first, 0xff, 0xff]);
  const firsts = (form: 'msgpack' | 'cbor') =>
    Array.from({ length: 256 }, (_, first) => first).filter((first) => likelyFormats(opaque(first), '').includes(form));
  const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, index) => from + index);

  it('include MessagePack or CBOR when it starts with an array or map in that encoding', () => {
    expect(firsts('msgpack')).toEqual([...range(0x80, 0x9f), ...range(0xdc, 0xdf)]);
    expect(firsts('cbor')).toEqual(range(0x80, 0xbf));
    expect(likelyFormats(new Uint8Array([0xd9, 0xd9, 0xf7]), '')).toEqual(['cbor', 'hex']);
    expect(likelyFormats(new Uint8Array([0xd9, 0xd9, 0xf6]), '')).toEqual(['hex']);
    expect(likelyFormats(new Uint8Array([0xd9]), '')).toEqual(['hex']);
  });

  it.each([
    ['application/vnd.msgpack', ['msgpack', 'hex']],
    ['APPLICATION/X-MSGPACK; v=1', ['msgpack', 'hex']],
    ['application/cbor-seq', ['cbor', 'hex']],
    ['application/notcbor', ['hex']],
    ['application/json', ['hex']],
    ['text/plain', ['hex']],
    ['', ['hex']],
  ])('follow the content type %j for binary data', (type, forms) => {
    expect(likelyFormats(opaque(0x01), type)).toEqual(forms);
  });

  it('are hex only above the text size limit', () => {
    const text = (length: number) => new Uint8Array(length).fill(0x61);
    expect(likelyFormats(text(4 * 1024 * 1024), '')).toEqual(['text']);
    expect(likelyFormats(text(4 * 1024 * 1024 + 1), '')).toEqual(['hex']);
  });

  test.prop([anyBytes, fc.constantFrom('', 'application/cbor', 'a/msgpack')])(
    'have no duplicates and always include one that shows every byte',
    (body, type) => {
      const forms = likelyFormats(body, type);
      expect(new Set(forms).size).toBe(forms.length);
      expect(['text', 'hex']).toContain(forms.at(-1));
    },
  );
});
