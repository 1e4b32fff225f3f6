import { describe, expect, it } from 'vitest';
import { crumbsOf, parseRoute } from './route-info.ts';

const crumbs = (path: string) =>
  crumbsOf(parseRoute(path), (screen) => screen).map(({ text, href }) => `${text} ${href ?? ''}`.trim());

describe('breadcrumbs', () => {
  it('lead from the cluster to the current page', () => {
    expect(crumbs('/c/C1/streams/APP/ORD%2FERS')).toEqual([
      'C1 #/c/C1/overview',
      'streams #/c/C1/streams',
      'APP #/c/C1/streams?filter=APP',
      'ORD/ERS',
    ]);
    expect(crumbs('/c/C1/servers/n1')).toEqual(['C1 #/c/C1/overview', 'servers #/c/C1/servers', 'n1']);
  });

  it('lead to a nested page', () => {
    const servers = ['C1 #/c/C1/overview', 'servers #/c/C1/servers'];
    expect(crumbs('/c/C1/servers/n1/take-out')).toEqual([...servers, 'n1 #/c/C1/servers/n1', 'maintenance']);
    expect(crumbs('/c/C1/rolling-restart')).toEqual([...servers, 'rolling-restart']);
    // A server can have the same name as a page.
    expect(crumbs('/c/C1/servers/rolling-restart')).toEqual([...servers, 'rolling-restart']);
    expect(parseRoute('/c/C1/rolling-restart').screen).toBe('servers');
    expect(crumbs('/c/C1/restore')).toEqual(['C1 #/c/C1/overview', 'streams #/c/C1/streams', 'restore']);
  });

  it('lead from the subpages of a stream back to the stream, keeping its domain', () => {
    const streams = ['C1 #/c/C1/overview', 'streams #/c/C1/streams', 'APP #/c/C1/streams?filter=APP'];
    const stream = '#/c/C1/streams/APP/ORDERS';
    expect(crumbs('/c/C1/streams/APP/ORDERS/messages')).toEqual([...streams, `ORDERS ${stream}`, 'messages']);
    expect(crumbs('/c/C1/streams/APP/ORDERS/create/consumer')).toEqual([...streams, `ORDERS ${stream}`, 'create']);
    expect(crumbs('/c/C1/streams/APP/ORDERS/consumers/reader')).toEqual([...streams, `ORDERS ${stream}`, 'reader']);
    expect(crumbs('/c/C1/streams/APP/ORDERS/consumers/reader/fetch')).toEqual([
      ...streams,
      `ORDERS ${stream}`,
      `reader ${stream}/consumers/reader`,
      'fetch',
    ]);
    const inLeaf = crumbsOf(parseRoute('/c/C1/streams/APP/ORDERS/publish'), (screen) => screen, { domain: 'leaf' });
    expect(inLeaf.at(-2)?.href).toBe(`${stream}?domain=leaf`);
  });

  it.each(['kv', 'objects'])('lead from a bucket and its wizard to the list under %s', (screen) => {
    const list = ['C1 #/c/C1/overview', `${screen} #/c/C1/${screen}`];
    expect(crumbs(`/c/C1/${screen}`)).toEqual(['C1 #/c/C1/overview', screen]);
    expect(crumbs(`/c/C1/${screen}/APP/files`)).toEqual([...list, `APP #/c/C1/${screen}?account=APP`, 'files']);
    expect(crumbs(`/c/C1/create/${screen}`)).toEqual([...list, 'create']);
  });

  it('start with the cluster name if known, because the URL spells it differently', () => {
    const [first] = crumbsOf(parseRoute('/c/c1_c2/streams'), (screen) => screen, { clusterName: 'c1+c2' });
    expect(first).toEqual({ text: 'c1+c2', kind: 'cluster', href: '#/c/c1_c2/overview' });
  });

  it('are empty outside a cluster, and an unknown page name matches no page', () => {
    expect(crumbs('/connect')).toEqual([]);
    expect(parseRoute('/c/C1/nowhere').screen).toBeNull();
  });

  it('keep segments that cannot be decoded unchanged', () => {
    expect(parseRoute('/c/%E0%A4%A/overview').cluster).toBe('%E0%A4%A');
  });
});
