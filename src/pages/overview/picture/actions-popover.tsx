import { Ellipsis } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button } from '#ui/button.tsx';
import { Popover } from '#ui/popover.tsx';

/** The buttons of a server's or meta group's own page. Their code is loaded only when it is opened. */
export function ActionsPopover({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <Popover
      label={label}
      align="right"
      className="-mr-1.5"
      trigger={(attributes) => (
        <Button {...attributes} size="small" look="quiet" aria-label={label} title={label}>
          <Ellipsis size={14} aria-hidden />
        </Button>
      )}
    >
      {(close) => (
        // It closes first, so that a dialog returns the focus to the button that opened this.
        <div className="flex flex-wrap gap-2 p-1" onClickCapture={close}>
          {children}
        </div>
      )}
    </Popover>
  );
}
