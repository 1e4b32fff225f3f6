import { useCallback, useEffect, useRef, useState } from 'react';
import type { ConsumerKey } from '#domain/base/ids.ts';
import { maxOnScreen } from '#domain/cluster/trends/behind.ts';
import { useRows } from '#state/engine/use-topic.ts';

/** While a list scrolls, the engine is told this rarely (ms). */
const pause = 500;

/** Has the engine read how far behind the consumers in view are. Each row calls the result, and then what that returns. */
export function useOnScreen(): (consumer: ConsumerKey) => () => void {
  const rows = useRef(new Set<ConsumerKey>());
  const [onScreen, setOnScreen] = useState<readonly ConsumerKey[]>([]);
  useEffect(() => {
    const tell = () => {
      const now = [...rows.current].slice(0, maxOnScreen).sort();
      setOnScreen((told) => (told.join() === now.join() ? told : now));
    };
    const timer = setInterval(tell, pause);
    return () => clearInterval(timer);
  }, []);
  useRows('consumerTimes', { onScreen });
  return useCallback((consumer) => {
    rows.current.add(consumer);
    return () => void rows.current.delete(consumer);
  }, []);
}
