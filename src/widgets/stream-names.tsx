import type { ReactNode } from 'react';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { NameScope, type NameReaders } from '#ui/names/name-scope.tsx';

export const streamNames: NameReaders<{ readonly name: string }> = { stream: ({ name }) => name };

/** For a screen that shows only some streams. Their labels must not be mistaken for the others either. */
export function StreamNames({ of, children }: { readonly of: readonly StreamModel[]; readonly children: ReactNode }) {
  return (
    <NameScope rows={of} names={streamNames}>
      {children}
    </NameScope>
  );
}
