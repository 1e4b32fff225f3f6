import { realisticServers, shardName } from '#scripts/demo/realistic.ts';
import { mainPages } from './main-pages.ts';

const stream = `streams/%24G/${shardName('ORDER_FULFILLMENT', 0)}`;
const row = '[data-row]';

/** The lists and drawings of the realistic cluster, in the form of {@link mainPages}. */
export function realisticPages([server]: readonly string[] = realisticServers) {
  const at = (path: string, page: keyof typeof mainPages) => [path, mainPages[page][1]] as const;
  return {
    ...mainPages,
    placement: at('placement?group=none', 'placement'),
    server: at(`servers/${server}`, 'server'),
    maintenance: at(`servers/${server}/maintenance`, 'maintenance'),
    stream: at(stream, 'stream'),
    'stream-replicas': at(`${stream}/replicas`, 'stream-replicas'),
    consumer: at(`${stream}/consumers/commerce-analytics-warehouse-exporter`, 'consumer'),
    account: at('accounts/%24G', 'account'),
    'what-if': at(`what-if?servers=${server}`, 'what-if'),
    wizard: ['create/stream', 'h1'],
    'stream-consumers': at(`${stream}/consumers`, 'consumers'),
    sources: ['streams/%24G/PROD_COMMERCE_ORDER_FULFILLMENT_EVENTS_V2_ALL', '[data-testid="stream-title"]'],
    'placement-table': ['placement?view=table', row],
    'rolling-restart': ['rolling-restart', '[data-testid="check-step"]'],
    balance: ['placement?view=balance', row],
    lag: ['lag', 'h1'],
    zones: ['placement?view=zones', 'h1'],
    report: ['report', '[data-testid="report-item"]'],
    activity: ['activity', '[role="grid"]'],
    'topology-matrix': ['topology?view=matrix', 'h1'],
  } as const;
}
