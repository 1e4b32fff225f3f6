import type { ComponentProps } from 'react';
import { Skeleton } from '#ui/skeleton.tsx';
import { TableButtons } from './table-tools.tsx';

/** Stands in for a table that is loading, and for its buttons, so that the toolbar does not move when it appears. */
export function TableSkeleton(props: ComponentProps<typeof Skeleton>) {
  return (
    <>
      <TableButtons />
      <Skeleton {...props} />
    </>
  );
}
