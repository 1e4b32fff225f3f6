import { describe, expect, it } from 'vitest';
import type { Column, ExportedValue } from './column.ts';
import { exportTable, type ExportFormat } from './export.ts';

interface Row {
  readonly name: string;
  readonly amount: ExportedValue;
}

const blank = { header: '标题', width: '1fr', cell: () => null };
const columns: readonly Column<Row>[] = [
  { ...blank, id: 'name', value: { stream: ({ name }) => name, 'is-long': ({ name }) => name.length > 3 } },
  { ...blank, id: 'trend', value: null },
  { ...blank, id: 'ackFloor', isHidden: true, value: ({ amount }) => amount },
];
const now = Date.UTC(2026, 10, 21, 1, 3, 46, 912);

async function exported(rows: readonly Row[], format: ExportFormat, isInDoubt = false) {
  const table = { name: 'streams', cluster: 'C1', rows, columns, isPartial: isInDoubt, isStale: isInDoubt };
  const { name, content } = await exportTable(table, format, now);
  return { name, text: Buffer.from(await content.arrayBuffer()).toString() };
}

const rows: readonly Row[] = [
  { name: '订单', amount: 2n ** 64n - 1n },
  { name: '=cmd()', amount: null },
  { name: 'a,"b"', amount: -0.25 },
  { name: '', amount: Number.NaN },
];

describe('an exported table', () => {
  it('is CSV for spreadsheets: marked as UTF-8, exact, empty where unknown and free of formulas', async () => {
    const { name, text } = await exported(rows, 'csv');
    expect(name).toBe('streams-C1-20261121T010346Z.csv');
    expect(text.split('\r\n')).toEqual([
      '\uFEFFstream,is_long,ack_floor',
      '订单,false,18446744073709551615',
      "'=cmd(),true,",
      '"a,""b""",true,-0.25',
      ',false,',
      '',
    ]);
  });

  it('is JSON for scripts, with unchanged text and counts that no parser rounds', async () => {
    expect(JSON.parse((await exported(rows, 'json')).text)).toEqual({
      table: 'streams',
      exported_at: '2026-11-21T01:03:46.912Z',
      cluster: 'C1',
      partial: false,
      stale: false,
      rows: [
        { stream: '订单', is_long: false, ack_floor: '18446744073709551615' },
        { stream: '=cmd()', is_long: true, ack_floor: null },
        { stream: 'a,"b"', is_long: true, ack_floor: -0.25 },
        { stream: '', is_long: false, ack_floor: null },
      ],
    });
  });

  it('says when rows may be missing or out of date', async () => {
    expect((await exported([], 'csv', true)).name).toBe('streams-C1-20261121T010346Z-partial-stale.csv');
    expect(JSON.parse((await exported([], 'json', true)).text)).toMatchObject({ partial: true, stale: true, rows: [] });
  });

  it('holds 20,000 rows in order, and lets other tasks run meanwhile', async () => {
    const numerous = Array.from({ length: 20_000 }, (_, amount) => ({ name: 's', amount }));
    const events: string[] = [];
    setTimeout(() => events.push('other task'));
    const file = await exportTable(
      { name: 'streams', rows: numerous, columns, cluster: null, isPartial: false, isStale: false },
      'json',
      now,
    );
    expect(events).toEqual(['other task']);
    const parsed = JSON.parse(await file.content.text()) as { rows: { ack_floor: number }[] };
    expect(parsed.rows.map((row) => row.ack_floor)).toEqual(numerous.map(({ amount }) => amount));
  });
});
