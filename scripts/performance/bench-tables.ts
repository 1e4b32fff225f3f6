/** The tables of `docs/reference/performance.md` whose results `npm run bench` measures. */
import { newestLine } from '#scripts/nats-server/lines.ts';
import { figure, limit, summary, summaryHead, worst, type Cell, type Tables } from './cells.ts';

const tasks = (names: string) => new RegExp(`^task time, 20,000 consumers: (${names})$`);
const crowds = ['10,000 consumers', '100,000 consumers'];
const ruleSizes = [1000, 3000, 10_000];

const forCrowds = (label: string, name: (size: string) => string | RegExp): Cell[] => [
  label,
  ...crowds.map((size) => figure(name(size), 'max')),
  limit(name(crowds[1] ?? '')),
];

function signingIn(cluster: string, streams: number, servers: number) {
  const size = `${streams} streams on ${servers} servers`;
  const ratio = `sign-in against the CLI, ${size}`;
  const times = [figure(`sign-in to ${size}`), figure(`the CLI's two reports, ${size}`)];
  return [cluster, streams.toLocaleString('en'), ...times, figure(ratio), limit(ratio)];
}

export const benchTables: Tables = {
  results: [
    summaryHead,
    summary('Sign-in to complete view, 30 streams, real', 'sign-in to complete view, 30 streams'),
    summary('Sign-in to complete view, 1,000 streams', 'sign-in to complete view, 1000 streams'),
    summary('Sign-in to complete view, 10,000 streams', 'sign-in to complete view, 10000 streams'),
    summary('Sign-in until 6,000 streams in 300 accounts are read, real', /^sign-in until 6000 streams/),
    summary('Server killed (`kill -9`) until no longer green', 'server killed (kill -9) until no longer green'),
    summary('The same, until shown as down', 'server killed (kill -9) until shown as down'),
    summary('The same, until shown on all its replicas', 'server killed until shown on all replicas'),
    summary('Server stopped (SIGTERM, which it announces) until shown', 'server stopped (SIGTERM) until shown'),
    summary('Stream leader killed until no longer shown as leader', /^stream leader killed until/),
    summary('Election advisory until the new stream leader is shown', /^election advisory until/),
    summary('Meta step-down, from click until shown', `meta step-down, ${newestLine}: click until shown`),
    worst(
      'Task time, 10,000 streams and 20,000 consumers with long names: overview, also in a burst of 2,500 events',
      tasks('overview|the overview .*'),
    ),
    worst(
      'The same, list of consumers: opening, watching, scrolling, sorting, filtering (worst of each)',
      tasks('.*their list'),
    ),
    worst('The same, list of streams', tasks('.*the stream list|selecting all streams')),
    worst('The same, placement and failure impact', tasks('.*placement.*|.*failure impact')),
    worst(
      'The same, Clients with 18,000 connections, and Activity with 2,500 entries',
      tasks('the applications|the connections|.*Activity.*'),
    ),
    worst(
      'The same, opening a stream, a consumer, a server, an account, or another page',
      tasks('opening (?!the|placement|failure|Activity).*'),
    ),
    summary('Placement matrix of 10,000 R3 streams: first draw', /^placement matrix: first draw/),
    worst('Placement matrix: frame time while scrolling', /^placement matrix: frame time while scrolling/),
    worst('Task time, opening a stream with 1,000,000 messages', 'task time, messages: open'),
    worst('Task time, opening a bucket with 100,000 keys', 'task time, 100,000 keys: open'),
    summary('Until all of those keys are listed', '100,000 keys: until all are listed'),
    worst('Lag history memory, 30,000 replicas whose lag changes on every poll', /^lag history memory.*measured$/),
    worst('Trend memory after a day: 100 servers, 500 accounts, 10,000 streams, 20,000 consumers', /^trend memory/),
  ],
  consumers: [
    ['Service', 'CPU', 'From the cluster'],
    ...Object.entries({
      'Version 0.1.0, no page': '1e69a848',
      'No page': 'no page',
      'The page of a stream without consumers': 'a small stream',
    }).map(([label, what]) => [
      label,
      ...['CPU', 'traffic'].map((cost) => figure(`20,000 consumers, ${what}: ${cost}`)),
    ]),
  ],
  'stall and publisher': [
    ['Measurement', 'Result', 'Limit'],
    ['A stalled consumer until its finding', figure(/a stall until its finding$/), limit(/a stall until its finding$/)],
    ...Object.entries({ 'without Conclave': 'without Conclave', 'with it': 'with Conclave watching' }).map(
      ([label, what]) => [
        `A publisher's latency ${label}: median, p99`,
        [figure(`publish to R3, ${what}`), figure(`publish to R3, ${what}`, 'p99')],
        '',
      ],
    ),
  ],
  crowd: [
    ['Measurement', ...crowds, 'Limit'],
    forCrowds("From the service's start until all are read", (size) => `${size}: start until all are read`),
    forCrowds('CPU, with a page in use', (size) => `${size}: CPU with a page in use`),
    forCrowds('Peak memory', (size) => `${size}: peak memory`),
    forCrowds('Longest task of the page', (size) => new RegExp(`^task time, ${size}: `)),
    forCrowds('Server killed until no longer green', (size) => `${size}: killed until no longer green`),
    forCrowds('The same, until shown as down', (size) => `${size}: killed until shown as down`),
  ],
  neighbour: [
    summaryHead,
    summary('That cluster', /: sign-in to first rows while they are read$/),
    summary('A small one beside it', /: the same for a small cluster beside it$/),
  ],
  'signing in': [
    ['Cluster', 'Streams', 'Conclave', 'The CLI', 'Ratio', 'Limit'],
    ...[100, 1000, 3000].map((streams) => signingIn('Three servers, every tenth stream R3', streams, 3)),
    signingIn('Five servers, every third stream R3', 1000, 5),
  ],
  messages: [
    summaryHead,
    ...Object.entries({ service: 'through the service', page: 'in page-only mode' }).flatMap(([mode, where]) => [
      summary(`Searching at full speed ${where}`, `a million messages, ${mode}: search`),
      summary('Saving', `a million messages, ${mode}: save`),
      summary('The CLI, between those runs', `a million messages, ${mode}: cli`),
      summary('Searching, as a multiple of the CLI', `a million messages, ${mode}: search against the CLI`),
      summary('Saving, as a multiple of the CLI', `a million messages, ${mode}: save against the CLI`),
    ]),
    summary('Peak memory of the service after one search and one save', /^peak memory of the service after two/),
    summary('Its growth with two more of each', 'its growth with four million more'),
    summary("A publisher's p99 latency", "a publisher's p99, alone"),
    summary('The same beside a search at the default pace', "a publisher's p99, beside a search"),
    summary('Its rise', "a publisher's p99, its rise"),
    summary('Messages that this search reads a second', 'messages searched a second beside a publisher'),
    worst('Task time during a search', 'task time, messages: search'),
  ],
  verifying: [
    ['Messages', 'For each replica', 'The CLI'],
    ...Object.entries({ '150,000 of 128 bytes': '150000 x 128 B', '20,000 of 4 KiB': '20000 x 4096 B' }).map(
      ([label, size]) => [label, figure(`verifying ${size}, for each replica`), figure(`nats CLI reads ${size}`)],
    ),
  ],
  'sending again': [
    summaryHead,
    summary('The plan, which reads each message', /^planning to send \d+ failed messages again$/),
    summary('The run, from its start to its end', /^sending \d+ failed messages again$/),
    summary('The CLI', /^nats CLI publishes \d+ with acknowledgements$/),
  ],
  converting: [
    ['Stream', 'Time', 'Longest wait of a publisher', 'Peak memory of the service'],
    ...['250 MB by a mirror', '1 GB by a mirror', '1 GB by a snapshot'].map((one) => [
      one,
      figure(`converting ${one}`),
      figure(`longest wait of a publisher while ${one.replace(' by', ' is converted by')}`),
      figure(`memory of the service while ${one.replace(' by', ' is converted by')}`),
    ]),
  ],
  rules: [
    ['Time in each round, mean and maximum', ...ruleSizes.map((streams) => `${streams.toLocaleString('en')} streams`)],
    ...Object.entries({ 'All servers up': 'healthy', 'One server down': 'a server down' }).map(([label, state]) => [
      label,
      ...ruleSizes
        .map((streams) => `rules per round, ${streams} streams, ${state}`)
        .map((name) => [figure(`${name}: mean`), figure(name, 'max')]),
    ]),
  ],
  'models of tenants': [
    ['', 'No tenant', '50 tenants'],
    ...Object.entries({
      'Processor time for models, rules and topics, in each second': 'time in each second',
      'Heap, including the simulated cluster': 'memory',
    }).map(([label, what]) => [
      label,
      ...['no tenant', '50 tenants'].map((tenants) => figure(`models of 10000 streams, ${tenants}: ${what}`)),
    ]),
  ],
};
