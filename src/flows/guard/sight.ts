import type { DurationMs } from '#domain/base/time.ts';

declare global {
  // Version 2 of Intersection Observer: https://w3c.github.io/IntersectionObserver/v2/
  interface IntersectionObserverInit {
    trackVisibility?: boolean;
    delay?: number;
  }
  interface IntersectionObserverEntry {
    readonly isVisible?: boolean;
  }
}

/**
 * Whether the user can see an element. `covered` includes transformed and translucent, which browsers do not tell
 * apart. `settling`: visible, but not for long enough to have been read.
 */
export type Sight = 'clear' | 'settling' | 'outOfView' | 'covered' | 'unsupported';

/** How long an element must be visible without a break (ms). */
const settleTime: DurationMs = 500;
/** Browsers look at most this often (ms). */
const delay: DurationMs = 100;
const [half, whole] = [0.5, 0.99];
const options = { trackVisibility: true, delay, threshold: [half, whole] };

export interface SightWatch {
  /** The sight once the browser has looked again, since what it last reported may be out of date. */
  readonly lookAgain: () => Promise<Sight>;
  readonly stop: () => void;
}

/** Reports each change. Until the first, the element counts as out of view. */
export function watchSight(element: Element, onChange: (sight: Sight) => void): SightWatch {
  if (!('isVisible' in IntersectionObserverEntry.prototype)) {
    onChange('unsupported');
    return { lookAgain: () => Promise.resolve('unsupported'), stop: () => undefined };
  }
  let sight: Sight = 'outOfView';
  let timer: ReturnType<typeof setTimeout> | undefined;
  const become = (next: Sight) => {
    clearTimeout(timer);
    if (next === 'settling') timer = setTimeout(() => become('clear'), settleTime);
    sight = next;
    onChange(next);
  };
  const take = (entries: readonly IntersectionObserverEntry[]) => {
    for (const entry of entries) {
      const hidden = hiddenAs(entry);
      if (hidden !== null) become(hidden);
      else if (sight !== 'clear' && sight !== 'settling') become('settling');
    }
  };
  // A tab that comes to the front between two clicks has not been seen either.
  const startOver = () => {
    if (sight === 'clear' || sight === 'settling') become('settling');
  };
  const observer = new IntersectionObserver(take, options);
  observer.observe(element);
  document.addEventListener('visibilitychange', startOver);
  return {
    lookAgain: async () => {
      if (sight !== 'clear') return sight;
      await new Promise((resolve) => setTimeout(resolve, delay));
      const entries = await firstEntries(element);
      take([...observer.takeRecords(), ...entries]);
      return sight;
    },
    stop: () => {
      clearTimeout(timer);
      observer.disconnect();
      document.removeEventListener('visibilitychange', startOver);
    },
  };
}

function hiddenAs({ intersectionRatio, isVisible }: IntersectionObserverEntry): 'outOfView' | 'covered' | null {
  if (intersectionRatio < half) return 'outOfView';
  if (isVisible === true) return null;
  // The part that is scrolled away lies under something of our own.
  return intersectionRatio < whole ? 'outOfView' : 'covered';
}

/** A new observer always reports, whether or not anything has changed. */
function firstEntries(element: Element): Promise<readonly IntersectionObserverEntry[]> {
  return new Promise((resolve) => {
    new IntersectionObserver((entries, observer) => {
      observer.disconnect();
      resolve(entries);
    }, options).observe(element);
  });
}
