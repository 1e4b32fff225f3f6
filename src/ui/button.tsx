import { clsx } from 'clsx';
import type { AnchorHTMLAttributes, ButtonHTMLAttributes, ComponentProps, ReactNode } from 'react';

type ButtonVariant = 'normal' | 'primary' | 'danger' | 'quiet';

// No `opacity`: to the guard of a frame, a translucent button is not visible.
const variantClasses: Readonly<Record<ButtonVariant, string>> = {
  normal: 'border-line-strong bg-panel text-text hover:bg-raised',
  primary: 'border-accent bg-accent text-on-accent hover:bg-accent/90',
  danger: 'border-crit bg-crit text-on-crit hover:bg-crit/90',
  quiet: 'border-transparent text-text-2 hover:bg-raised hover:text-text',
};

function look(kind: ButtonVariant, size: 'normal' | 'small', className: string | undefined): string {
  return clsx(
    'inline-flex shrink-0 items-center justify-center gap-1.5 rounded-control border whitespace-nowrap select-none',
    'disabled:border-line disabled:bg-transparent disabled:text-text-3 disabled:hover:bg-transparent',
    'aria-disabled:border-line aria-disabled:bg-transparent aria-disabled:text-text-3 aria-disabled:hover:bg-transparent',
    size === 'normal' ? 'h-7 px-2.5 pointer-coarse:h-9' : 'type-small h-6 px-2 pointer-coarse:h-8',
    variantClasses[kind],
    className,
  );
}

export interface ButtonProps extends ComponentProps<'button'> {
  readonly look?: ButtonVariant;
  readonly size?: 'normal' | 'small';
  /** Why the button cannot be pressed now. Unlike a `disabled` button, it stays focusable and announces the reason. */
  readonly refused?: string | undefined;
}

/** A button for commands. Use {@link ButtonLink} for navigation. */
export function Button({ look: kind = 'normal', size = 'normal', refused, className, onClick, ...rest }: ButtonProps) {
  const isRefused = refused !== undefined;
  return (
    <button
      type="button"
      {...rest}
      {...(isRefused ? { 'aria-disabled': true, title: refused, 'aria-description': refused } : {})}
      onClick={isRefused ? (event) => event.preventDefault() : onClick}
      className={look(kind, size, className)}
    />
  );
}

export interface ButtonLinkProps extends AnchorHTMLAttributes<HTMLAnchorElement> {
  readonly href: string;
  readonly look?: ButtonVariant;
  readonly size?: 'normal' | 'small';
}

/** A link that looks like a button. */
export function ButtonLink({ look: kind = 'normal', size = 'normal', className, ...rest }: ButtonLinkProps) {
  return <a {...rest} className={look(kind, size, className)} />;
}

export interface IconButtonProps extends Omit<ButtonHTMLAttributes<HTMLButtonElement>, 'aria-label'> {
  /** The accessible name, also used as the title. */
  readonly label: string;
  readonly children: ReactNode;
}

/** A subtle square button with one icon. */
export function IconButton({ label, className, ...rest }: IconButtonProps) {
  return (
    <button
      type="button"
      title={label}
      {...rest}
      aria-label={label}
      className={clsx(
        'inline-flex size-7 shrink-0 items-center justify-center rounded-control text-text-2 hover:bg-raised hover:text-text',
        'disabled:bg-transparent disabled:text-text-3 disabled:opacity-50 pointer-coarse:size-10',
        className,
      )}
    />
  );
}
