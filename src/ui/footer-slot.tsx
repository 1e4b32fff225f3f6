import { createContext, use, type ReactNode } from 'react';
import { createPortal } from 'react-dom';

/** The place for buttons in the footer of a dialog or a wizard. `undefined`: there is no footer. */
export const FooterSlot = createContext<HTMLElement | null | undefined>(undefined);

/** Puts buttons into the footer, which never scrolls away. Without one, they stay where they are. */
export function InFooter({ children }: { readonly children: ReactNode }) {
  const slot = use(FooterSlot);
  if (slot === undefined) return children;
  if (slot === null) return null;
  return createPortal(
    // They can take the place of the button that led to them, so a double click on that must not press them.
    <div
      className="contents"
      onClickCapture={(event) => {
        if (event.detail > 1) event.stopPropagation();
      }}
    >
      {children}
    </div>,
    slot,
  );
}
