import { describe, expect, it } from 'vitest';
import { aCluster } from '#testing/builders.ts';
import { modelFixture } from '#testing/model-fixtures.ts';
import { placed } from '#testing/placement.ts';
import { fc, test } from '#testing/property.ts';
import { modelOf } from '#testing/replay.ts';
import { placementCsv } from './csv.ts';
import { escapeCsvField } from '#lib/csv-field.ts';

describe('the matrix as CSV', () => {
  it("has one line per stream, with each replica's state under its server", () => {
    const { rows, columns } = placed(modelFixture('oneSilent'));
    const lines = placementCsv(rows, columns).split('\r\n');
    expect(lines[0]).toBe(
      'account,stream,replicas,health,leader,survives,messages,bytes,messages_behind,n1,n2,n3,n4,n5',
    );
    expect(lines).toHaveLength(rows.length + 2);
    expect(lines.find((line) => line.startsWith('APP,AUDIT,'))).toMatch(/,unreachable,,unreachable,.*,,,,silent,,$/);
    expect(lines.find((line) => line.startsWith('ORDERS,ORDERS,'))).toMatch(/,leader,/);
  });

  it('contains no formulas, whatever streams and accounts are called', () => {
    const cluster = aCluster()
      .withServers('n1', '@n2')
      .withStream('=cmd()', ['n1', '@n2'], { account: '+SUM(A1)' })
      .withStream('-x|"y"', ['@n2'], { account: 'APP' });
    const { rows, columns } = placed(modelOf(cluster.poll(0), 100));
    const [head, ...lines] = placementCsv(rows, columns).split('\r\n');
    expect(head).toContain(",'@n2");
    expect(lines.find((line) => line.includes('cmd'))).toMatch(/^'\+SUM\(A1\),'=cmd\(\),/);
    expect(lines.find((line) => line.includes('x|'))).toMatch(/^APP,"'-x\|""y""",.*,'@n2,/);
  });

  it('quotes fields where needed and neutralizes formulas', () => {
    expect(escapeCsvField('a,"b"')).toBe('"a,""b"""');
    expect(escapeCsvField('=1+1')).toBe("'=1+1");
    expect(escapeCsvField('@x')).toBe("'@x");
    expect(escapeCsvField('-12')).toBe('-12');
    expect(escapeCsvField('two\nlines')).toBe('"two\nlines"');
  });

  const names = fc.string({ unit: fc.constantFrom(...'a1 =+-@＝＋－＠;,\t\r\n"\''.split('')) });

  test.prop([names])('preserves every string, apart from formula escape marks', (text) => {
    const field = escapeCsvField(text);
    const read = field.startsWith('"') ? field.slice(1, -1).replaceAll('""', '"') : field;
    expect(read.replaceAll("'", '')).toBe(text.replaceAll("'", ''));
  });

  describe('starts no cell with a formula, whichever separator a spreadsheet uses', () => {
    const formulas = (name: string) =>
      [',', ';', '\t']
        .flatMap((separator) => cellsOf(['APP', name, name].map(escapeCsvField).join(','), separator))
        .filter((cell) => /^\s*[=+\-@＝＋－＠]/.test(cell) && !/^-\d+$/.test(cell));

    it.each(['A;=1+1', 'A\t=1+1', '＝1+1', 'a\r=1+1', 'a\n@x', 'A;"=1+1', 'A; =1+1', ';;-x', '\r\n=1'])(
      '%j',
      (name) => {
        expect(formulas(name)).toEqual([]);
      },
    );

    test.prop([names])('any other name', (name) => {
      expect(formulas(name)).toEqual([]);
    });
  });
});

/** Parses CSV as spreadsheets do: a cell that starts with a quote runs to the next unpaired quote. */
function cellsOf(text: string, separator: string): readonly string[] {
  const cell = new RegExp(`(?:"((?:[^"]|"")*)"?)?([^${separator}\\r\\n]*)(?:[${separator}\\r\\n]|$)`, 'gy');
  return [...text.matchAll(cell)].map(([, quoted = '', rest = '']) => `${quoted.replaceAll('""', '"')}${rest}`);
}
