import { clsx } from 'clsx';
import type { ComponentProps, CSSProperties } from 'react';

/** Fills the display, and sets the units in which everything on a wall is measured. */
export function WallScreen({ scale, className, ...rest }: ComponentProps<'main'> & { readonly scale: number }) {
  const style: CSSProperties & { readonly '--wall-scale': number } = { '--wall-scale': scale };
  return (
    <main
      {...rest}
      style={style}
      className={clsx('wall-screen relative flex h-dvh flex-col overflow-clip bg-canvas text-text', className)}
    />
  );
}
