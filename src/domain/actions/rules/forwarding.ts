import * as v from 'valibot';
import { isServerSubject } from '#domain/session/access/server-subject.ts';

/** A subject that begins with these is put together from parts of tokens, so it may be any. */
const cutsTokens = /^\{\{\s*(split|slice|left|right)/i;

/**
 * Whether a configuration would make the servers pass published messages on to their own subjects. What it does already
 * may stay. Both are JSON, as the API has it.
 */
export function forwardsToServers({
  body,
  present,
}: {
  readonly body: string | null;
  readonly present: string | null;
}): boolean {
  const known = targetsIn(present);
  return targetsIn(body).some((target) => !known.includes(target) && isGuarded(target));
}

/** The consumers of MQTT sessions deliver to `$MQTT`, which takes no requests. */
function isGuarded(target: string): boolean {
  return cutsTokens.test(target) || isServerSubject(target.replace(/^\$MQTT\./, ''));
}

function targetsIn(json: string | null): readonly string[] {
  const { output: config } = v.safeParse(v.pipe(v.string(), v.parseJson()), json);
  const republished = valuesOf(config, 'republish').flatMap((republish) => valuesOf(republish, 'dest'));
  return [...republished, ...valuesOf(config, 'deliver_subject')].filter((target) => typeof target === 'string');
}

/** Servers ignore the case of a field's name. */
function valuesOf(object: unknown, field: string): readonly unknown[] {
  const entries: readonly [string, unknown][] =
    typeof object === 'object' && object !== null ? Object.entries(object) : [];
  return entries.flatMap(([name, value]) => (name.toUpperCase() === field.toUpperCase() ? [value] : []));
}
