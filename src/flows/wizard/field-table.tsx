import type { ReactNode } from 'react';

interface FieldRow {
  readonly field: string;
  readonly label: ReactNode;
  /** One per column after the field name. */
  readonly cells: readonly ReactNode[];
  /** The kind of change, exposed for tests. */
  readonly mark?: string;
}

interface FieldTableProps {
  readonly id: string;
  /** All column headers, starting with the field column. */
  readonly heads: readonly string[];
  readonly rows: readonly FieldRow[];
}

/** Shows the values of some fields side by side. */
export function FieldTable({ id, heads, rows }: FieldTableProps) {
  return (
    <div className="overflow-x-auto">
      <table className="w-full border-collapse text-left" data-testid={id}>
        <thead>
          <tr className="type-label text-text-3">
            {heads.map((head) => (
              <th key={head} className="py-1.5 pr-3 font-normal">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ field, label, cells, mark }) => (
            <tr key={field} className="border-t border-line align-top" data-field-name={field} data-mark={mark}>
              <th scope="row" className="py-1.5 pr-3 type-strong">
                {label}
              </th>
              {cells.map((cell, index) => (
                <td key={heads[index + 1]} className="py-1.5 pr-3 wrap-anywhere text-text-2 last:text-text">
                  {cell}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
