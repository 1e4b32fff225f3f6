import { Navigate } from '@tanstack/react-router';
import type { PropsWithChildren } from 'react';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { useSelected } from '#state/engine/use-topic.ts';
import { useClusterKey } from '#state/use-page-search.ts';

/**
 * For the address of a stream that names no domain. If the stream exists in one domain, the address gets that domain. If it
 * exists in several, the list shows them.
 */
export function InItsDomain({ stream, children }: PropsWithChildren<{ readonly stream: StreamKey }>) {
  const cluster = useClusterKey();
  const { account, name } = streamPlace(stream);
  const isKnown = useSelected('cluster', {}, ({ rows }) => rows[0]?.summary.reading === null);
  // `null`: in several.
  const domain = useSelected('streams', {}, ({ rows }) => {
    const domains = rows.flatMap((one) => (one.account === account && one.name === name ? one.domain : []));
    if (domains.length === 0 || domains.some((one) => one === '')) return '';
    return domains.length === 1 ? domains[0] : null;
  });
  if (domain === '' || !isKnown) return children;
  if (domain === null)
    return <Navigate to="/c/$cluster/streams" params={{ cluster }} search={{ account, filter: name }} replace />;
  return <Navigate to="." search={(before: object) => ({ ...before, domain })} replace />;
}
