import type { StreamName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { err, ok } from '#lib/result.ts';
import type { Decoded } from '#wire/decoded.ts';
import { streamNamesPage } from '#wire/stream-names.ts';
import type { IntakeEntry } from './intake.ts';

/** Decodes all pages of an account's stream names. One undecodable page fails the whole list. */
export function decodeNames({
  pages,
  ...rest
}: Extract<IntakeEntry, { kind: 'names' }>): Decoded<readonly Observation[]> {
  const names: StreamName[] = [];
  for (const page of pages) {
    const decoded = streamNamesPage.read(page);
    if (!decoded.ok) return err(decoded.error);
    names.push(...decoded.value.names);
  }
  return ok([{ ...rest, names }]);
}
