import { useNavigate, useParams, useSearch } from '@tanstack/react-router';
import { useCallback, useMemo } from 'react';
import * as v from 'valibot';

/** A schema in which every entry has a fallback, so that a URL with bad values still opens its screen. */
export type SearchSchema = v.GenericSchema<unknown, Readonly<Record<string, string>>>;

/** Holds any key, object name or subject: a server's default `max_control_line`. */
const maxTextLength = 4096;

/**
 * A string query parameter, with a fallback for a missing or invalid value. Pages build their schema from it, for
 * example `v.object({ filter: searchText(''), sort: searchText('-messages') })`.
 */
export function searchText(fallback: string) {
  return v.fallback(v.pipe(v.string(), v.maxLength(maxTextLength)), fallback);
}

/** A query parameter with fixed choices. Any other value falls back to the first. */
export function searchChoice<const Choices extends readonly [string, ...string[]]>(choices: Choices) {
  return v.fallback(v.picklist(choices), choices[0]);
}

/** Screen state that lives in the URL. `set` replaces the history entry, so that typing does not fill the history. */
export function usePageSearch<Schema extends SearchSchema>(
  schema: Schema,
): readonly [v.InferOutput<Schema>, (change: Partial<v.InferOutput<Schema>>) => void] {
  const raw: unknown = useSearch({ strict: false });
  const navigate = useNavigate();
  const search = useMemo(() => v.parse(schema, raw), [schema, raw]);
  const set = useCallback(
    (change: Partial<v.InferOutput<Schema>>) => {
      void navigate({
        to: '.',
        search: (before: Readonly<Record<string, unknown>>) => ({ ...before, ...change }),
        replace: true,
        resetScroll: false,
      });
    },
    [navigate],
  );
  return [search, set];
}

/** The cluster key in the URL. It is the first argument of every `paths` call. */
export function useClusterKey(): string {
  const params: Readonly<Record<string, string | undefined>> = useParams({ strict: false });
  return params['cluster'] ?? '';
}
