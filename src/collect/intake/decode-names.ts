import type { StreamName } from '../../domain/base/ids';
import type { Observation } from '../../domain/replies/observation';
import { err, ok } from '../../lib/result';
import type { Decoded } from '../../wire/decoded';
import { streamNamesPage } from '../../wire/stream-names';
import type { IntakeEntry } from './intake';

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
