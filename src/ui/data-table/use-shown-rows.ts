import { startTransition, useEffect, useMemo, useRef, useState } from 'react';
import { shownRows, type RowSelection } from './shown-rows';

/** A selection with its result. */
export interface ShownRows<Row> extends RowSelection<Row> {
  readonly shown: readonly Row[];
  readonly isLong: boolean;
}

/** A table with more rows than fill a screen is sorted and rendered in short tasks. */
const maxAtOnce = 60;

/** In ms. */
const taskLength = 8;

/**
 * The rows to show. Those of a long table follow their selection after a moment, so that no task blocks the page: until
 * then the previous ones stay, and at first there are none (`null`).
 */
export function useShownRows<Row>(selection: RowSelection<Row>): ShownRows<Row> | null {
  const atOnce = useMemo(() => (selection.rows.length > maxAtOnce ? null : finished(selection)), [selection]);
  const [latest, setLatest] = useState(atOnce);
  if (atOnce !== null && atOnce !== latest) setLatest(atOnce);
  const work = useRef<{ wanted: RowSelection<Row> | null; isRunning: boolean }>({ wanted: null, isRunning: false });
  useEffect(() => {
    const state = work.current;
    if (atOnce !== null) return;
    state.wanted = selection;
    // A sort is not abandoned for newer rows, or a list that changes all the time would never be shown.
    const run = async () => {
      state.isRunning = true;
      for (let done: RowSelection<Row> | null = null; state.wanted !== null && state.wanted !== done;) {
        done = state.wanted;
        const result = await finishedLater(done);
        if (work.current.wanted !== null) startTransition(() => setLatest(result));
      }
      state.isRunning = false;
    };
    if (!state.isRunning) void run();
    return () => {
      state.wanted = null;
    };
  }, [selection, atOnce]);
  return atOnce ?? latest;
}

function finished<Row>(selection: RowSelection<Row>): ShownRows<Row> {
  const steps = shownRows(selection);
  for (let step = steps.next(); ; step = steps.next())
    if (step.done) return { ...selection, shown: step.value, isLong: false };
}

async function finishedLater<Row>(selection: RowSelection<Row>): Promise<ShownRows<Row>> {
  const steps = shownRows(selection);
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve));
    for (const end = performance.now() + taskLength; performance.now() < end;) {
      const step = steps.next();
      if (step.done) return { ...selection, shown: step.value, isLong: true };
    }
  }
}
