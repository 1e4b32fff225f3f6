import type { ReactNode } from 'react';
import { Button, IconButton } from './button.tsx';
import { Popover } from './popover.tsx';

export interface PopoverButtonProps {
  readonly label: string;
  /** Tells screen readers what the button applies to. */
  readonly description?: string;
  readonly icon: ReactNode;
  /** Shows only the icon, as it always does in a narrow container. */
  readonly isCompact: boolean;
  /** Called only while the popover is open. Without it, the button is disabled. */
  readonly children?: ((close: () => void) => ReactNode) | undefined;
}

/** A {@link Popover} behind an ordinary button. */
export function PopoverButton({ label, description, icon, isCompact, children }: PopoverButtonProps) {
  const own = { disabled: children === undefined, 'aria-description': description };
  return (
    <Popover
      label={label}
      align="right"
      trigger={(attributes) =>
        isCompact ? (
          <IconButton label={label} {...attributes} {...own}>
            {icon}
          </IconButton>
        ) : (
          <Button {...attributes} {...own}>
            {icon}
            <span className="@max-lg:sr-only">{label}</span>
          </Button>
        )
      }
    >
      {children}
    </Popover>
  );
}
