import { deepEqual } from '#domain/base/equality.ts';

interface UnderWay {
  readonly request: unknown;
  readonly result: Promise<unknown>;
}

const byPage = new WeakMap<object, Set<UnderWay>>();

/**
 * A page that asks for a change again while that is under way gets the outcome of the first. `lasts`: for a change that goes
 * on after its result, as a job does.
 */
export function once<Result>(
  page: object,
  request: unknown,
  run: (lasts: (until: Promise<unknown>) => void) => Promise<Result>,
): Promise<Result> {
  const all = byPage.get(page) ?? new Set();
  byPage.set(page, all);
  const first = [...all].find((one) => deepEqual(one.request, request));
  // oxlint-disable-next-line typescript/consistent-type-assertions -- the same request has the same kind of result
  if (first) return first.result as Promise<Result>;
  let end: Promise<unknown> | undefined;
  const forget = () => void all.delete(entry);
  const result = run((until) => void (end = until)).finally(() => {
    if (end) end.then(forget, forget);
    else forget();
  });
  const entry = { request, result };
  all.add(entry);
  return result;
}
