import { useMemo } from 'react';
import type * as v from 'valibot';
import { useCluster } from '#state/cluster/use-rows.ts';
import { usePageSearch } from '#state/use-page-search.ts';

type PlaceSchema = v.GenericSchema<
  unknown,
  Readonly<Record<string, string>> & { readonly account: string; readonly domain: string }
>;

/** The search parameters of a screen that creates something. A tenant's account is given, whatever the URL says. */
export function usePlaceSearch<Schema extends PlaceSchema>(schema: Schema): ReturnType<typeof usePageSearch<Schema>> {
  const [search, set] = usePageSearch(schema);
  const cluster = useCluster();
  const account = cluster?.tenant;
  const domains = cluster?.metas.map((meta) => String(meta.domain)) ?? [];
  const domain = domains.includes(search.domain) ? search.domain : (domains[0] ?? search.domain);
  const placed = useMemo(
    () => (account === undefined ? search : { ...search, account, domain }),
    [search, account, domain],
  );
  return [placed, set];
}
