import { useMatches } from '@tanstack/react-router';
import { createContext, use, useState, type PropsWithChildren, type ReactNode } from 'react';

const Tell = createContext<(note: ReactNode) => void>(() => undefined);

/** Shows above a screen the note that the previous one left for it, until the user moves on. */
export function NextScreenNote({ children }: PropsWithChildren) {
  // The URL changes before the screen does.
  const pathname = useMatches({ select: (matches): string => matches.at(-1)?.pathname ?? '' });
  const [at, setAt] = useState(pathname);
  const [told, setTold] = useState<{ readonly note: ReactNode; readonly isDue: boolean } | null>(null);
  const [tell] = useState(() => (note: ReactNode) => setTold({ note, isDue: false }));
  if (at !== pathname) {
    setAt(pathname);
    setTold(told?.isDue === false ? { ...told, isDue: true } : null);
  }
  return (
    <Tell value={tell}>
      {told?.isDue === true && told.note}
      {children}
    </Tell>
  );
}

/** Returns a function that leaves a note for the next screen, such as the outcome of the action that leads there. */
export function useTellNextScreen(): (note: ReactNode) => void {
  return use(Tell);
}
