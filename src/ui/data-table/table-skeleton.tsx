import type { ComponentProps } from 'react';
import { Skeleton } from '../skeleton';
import { TableButtons } from './table-tools';

/** Stands in for a table that is loading, and for its buttons, so that the toolbar does not move when it appears. */
export function TableSkeleton(props: ComponentProps<typeof Skeleton>) {
  return (
    <>
      <TableButtons />
      <Skeleton {...props} />
    </>
  );
}
