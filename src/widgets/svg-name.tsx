import type { ComponentProps } from 'react';
import { useSiblings, type NameKind } from '#ui/names/name-scope.tsx';
import { nameInWidth } from './text-width.ts';

interface SvgNameProps extends ComponentProps<'text'> {
  readonly name: string;
  readonly among: NameKind;
  /** In Latin characters. */
  readonly room: number;
}

/** A `Name` in a drawing. */
export function SvgName({ name, among, room, ...rest }: SvgNameProps) {
  return (
    <text {...rest} data-name={name}>
      {nameInWidth(name, room, useSiblings(among))}
    </text>
  );
}
