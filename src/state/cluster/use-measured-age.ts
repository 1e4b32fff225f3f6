import { useEffect, useState } from 'react';
import type { ClusterRow } from '#contract/features/cluster.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { useEngine } from '#state/engine/engine-context.tsx';

export interface MeasuredAge {
  /** When a server last responded, by the engine's clock. */
  readonly asOf: LocalMs;
  readonly age: DurationMs;
}

/** Both clocks of the browser (ms). `steady` stands still while the machine sleeps, and `calendar` can be set back. */
export interface BrowserTime {
  readonly calendar: number;
  readonly steady: number;
}

/** Times the data from its arrival, so that no clock is ever compared with another. */
export class AgeMeter {
  #last: (MeasuredAge & { readonly arrived: BrowserTime }) | null = null;

  /** `null`: no server has responded yet. */
  read(row: Pick<ClusterRow, 'now' | 'rounds'> | undefined, time: BrowserTime): MeasuredAge | null {
    if (row !== undefined) this.#note(row, time);
    if (this.#last === null) return null;
    const { asOf, age, arrived } = this.#last;
    return { asOf, age: age + Math.max(time.calendar - arrived.calendar, time.steady - arrived.steady) };
  }

  /** Polls that seem to end in the future are from before the engine's clock was set back. */
  #note({ now, rounds }: Pick<ClusterRow, 'now' | 'rounds'>, arrived: BrowserTime): void {
    const [asOf] = rounds
      .flatMap(({ answered, endedAt }) => (answered.length > 0 && endedAt <= now ? [endedAt] : []))
      .sort((a, b) => b - a);
    if (asOf === undefined) return;
    // A poll without responses replaces the one before it, which leaves only older ones.
    const last = this.#last?.asOf;
    if (last === undefined || asOf > last || last > now) this.#last = { asOf, age: now - asOf, arrived };
  }
}

/** The age of the newest data, updated every second. It outlasts the data itself. */
export function useMeasuredAge(): MeasuredAge | null {
  const client = useEngine();
  const [measured, setMeasured] = useState<MeasuredAge | null>(null);
  useEffect(() => {
    const meter = new AgeMeter();
    const measure = () => {
      const [row] = client.rows('cluster').listing.getState().rows;
      setMeasured(meter.read(row, { calendar: Date.now(), steady: performance.now() }));
    };
    const unsubscribe = client.subscribe('cluster', {}, measure);
    const timer = setInterval(measure, 1000);
    document.addEventListener('visibilitychange', measure);
    return () => {
      unsubscribe();
      clearInterval(timer);
      document.removeEventListener('visibilitychange', measure);
    };
  }, [client]);
  return measured;
}
