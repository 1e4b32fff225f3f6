import * as v from 'valibot';
import type { Rights } from '#domain/session/access/roles.ts';
import { err, ok, type Result } from '#lib/result.ts';

/** Turns what a page sent into a `T`. */
export type Reader<T> = v.GenericSchema<unknown, T>;

type ReadRefusal = 'malformed' | 'notAvailable';

/** Whose arguments are being read. Reading is synchronous, and a schema cannot be handed a context. */
let asker: Rights | null = null;

/** Reads arguments, as far as these rights allow them. It looks nothing up, so a refusal says nothing about what exists. */
export function readAs<T>(rights: Rights, reader: Reader<T>, value: unknown): Result<T, ReadRefusal> {
  asker = rights;
  try {
    const read = v.safeParse(reader, value, { abortEarly: true });
    return read.success
      ? ok(read.output)
      : err(read.issues[0].message === 'notAvailable' ? 'notAvailable' : 'malformed');
  } finally {
    asker = null;
  }
}

/** Accepts only the values that the asker may send, however deep they are nested. Outside {@link readAs}, it accepts none. */
export function limited<T>(
  reader: Reader<T>,
  isAllowed: (rights: Rights, value: T) => boolean,
  refusal: ReadRefusal = 'notAvailable',
): Reader<T> {
  return v.pipe(
    reader,
    v.check((value: T) => asker !== null && isAllowed(asker, value), refusal),
  );
}
