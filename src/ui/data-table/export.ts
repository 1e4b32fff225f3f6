import { escapeCsvField } from '#lib/csv-field.ts';
import { plainJson } from '#lib/plain-json.ts';
import type { NamedColumn, ExportedValue } from './column.ts';
import type { TableOrigin } from './table-context.ts';

export const exportFormats = ['csv', 'json'] as const;

export type ExportFormat = (typeof exportFormats)[number];

/** A table as it is at one moment. */
export interface TableSnapshot<Row> extends TableOrigin {
  readonly name: string;
  /** Filtered and sorted. */
  readonly rows: readonly Row[];
  /** All of them, so that a file has the same fields whatever the window's width and the user's choice. */
  readonly columns: readonly NamedColumn<Row>[];
  /** Rows may be missing. */
  readonly isPartial: boolean;
}

export interface ExportedFile {
  readonly name: string;
  readonly content: Blob;
}

type Field<Row> = readonly [key: string, read: (row: Row) => ExportedValue];

interface Writer<Row> {
  readonly type: string;
  readonly head: string;
  readonly line: (row: Row, index: number) => string;
  readonly foot: string;
}

/** A few milliseconds of work. */
const rowsPerTask = 250;

/** Writes the file in many short tasks, so that the page stays responsive. `now`: milliseconds since 1970. */
export async function exportTable<Row>(
  table: TableSnapshot<Row>,
  format: ExportFormat,
  now: number,
): Promise<ExportedFile> {
  const time = new Date(now).toISOString();
  const fields = fieldsOf(table.columns);
  const { cluster, isPartial, isStale } = table;
  const about = { table: table.name, cluster, exported_at: time, partial: isPartial, stale: isStale };
  const { type, head, line, foot } = format === 'csv' ? csvWriter(fields) : jsonWriter(fields, about);
  const parts: Blob[] = [];
  for (let start = 0; start < table.rows.length; start += rowsPerTask) {
    if (start > 0) await new Promise((resolve) => setTimeout(resolve));
    const lines = table.rows.slice(start, start + rowsPerTask).map((row, at) => line(row, start + at));
    parts.push(new Blob([lines.join('')]));
  }
  // CSV has no other place for what applies to the whole table.
  const name = [table.name, cluster, time.replace(/[-:]|\.\d+/gu, ''), isPartial && 'partial', isStale && 'stale']
    .filter(Boolean)
    .join('-');
  return { name: `${name}.${format}`, content: new Blob([head, ...parts, foot], { type }) };
}

/** Keys are in snake case, like those of the NATS API, and the same in every language. */
function fieldsOf<Row>(columns: readonly NamedColumn<Row>[]): readonly Field<Row>[] {
  return columns
    .flatMap(({ id, value }) => Object.entries(typeof value === 'function' ? { [id]: value } : (value ?? {})))
    .map(([key, read]) => [key.replace(/(?<=[a-z\d])(?=[A-Z])|-/gu, '_').toLowerCase(), read]);
}

/** RFC 4180. Without the byte order mark, Excel would read UTF-8 in the system's legacy encoding. */
function csvWriter<Row>(fields: readonly Field<Row>[]): Writer<Row> {
  return {
    type: 'text/csv;charset=utf-8',
    head: `\uFEFF${csvLine(fields.map(([key]) => key))}`,
    line: (row) => csvLine(fields.map(([, read]) => read(row))),
    foot: '',
  };
}

function csvLine(values: readonly ExportedValue[]): string {
  return `${values.map(csvField).join(',')}\r\n`;
}

function csvField(value: ExportedValue): string {
  if (typeof value === 'string') return escapeCsvField(value);
  return value === null || (typeof value === 'number' && !Number.isFinite(value)) ? '' : String(value);
}

/** One object, with one line for each of its `rows`. */
function jsonWriter<Row>(fields: readonly Field<Row>[], about: Readonly<Record<string, ExportedValue>>): Writer<Row> {
  const objectOf = (row: Row) => Object.fromEntries(fields.map(([key, read]) => [key, read(row)]));
  return {
    type: 'application/json',
    head: `${plainJson(about).slice(0, -1)},"rows":[`,
    line: (row, index) => `${index === 0 ? '' : ','}\n${plainJson(objectOf(row))}`,
    foot: '\n]}\n',
  };
}
