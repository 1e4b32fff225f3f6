import { createContext, use, type ComponentProps } from 'react';

/** The widths of a table's columns, as a grid template. */
export const TemplateContext = createContext('');

/** The cells of a row, side by side. New widths reach it without rendering the row or its cells again. */
export function CellLine({ style, ...attributes }: ComponentProps<'div'>) {
  return <div {...attributes} data-cells="" style={{ ...style, gridTemplateColumns: use(TemplateContext) }} />;
}
