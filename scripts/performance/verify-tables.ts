/** The tables of `docs/reference/performance.md` whose results the parts of `npm run verify` measure. */
import { figure, limit, summary, summaryHead, worst, type Cell, type Tables } from './cells.ts';

const levels = ['system', 'monitoring', 'account', 'API only'];

const effort = (label: string, job: string): Cell[] => [
  label,
  ...['steps', 'clicks', 'keys'].map((what) => figure(`${job}: ${what}`)),
];

const reads = (label: string, test: string): Cell[] => {
  const name = `${test}: the reads of another tenant`;
  return [label, figure(name), figure(name, 'max'), limit(name)];
};

const besideWatches = (label: string, test: string): Cell[][] => [
  worst(`Another tenant's read, beside ${label}`, `${test}: reads of another tenant`),
  worst(`A liveness poll, beside ${label}`, `${test}: liveness polls`),
];

const atEachLevel = (label: string, fault: string): Cell[] => [
  label,
  ...levels.map((level) => ['no longer green', 'its finding'].map((what) => figure(`${fault}, ${level}: ${what}`))),
];

/** @param without its name without the service */
const onWalls = (label: string, says: string, step: string, without: string | null = step): Cell[] => [
  label,
  says,
  figure(`a wall with the service: ${step}`),
  without === null ? '' : figure(`a wall without the service: ${without}`),
];

const inBothModes = (label: string, says: string, event: string): Cell[] => [
  label,
  says,
  ...['page', 'service'].map((mode) => figure(`NATS Streaming, ${mode}: ${event}`)),
];

const rate = (label: string, what: string): Cell[] => [label, figure(`NATS Streaming, messages a second: ${what}`)];

export const verifyTables: Tables = {
  jobs: [
    ['Job', 'Steps', 'Clicks', 'Keys'],
    effort('From a killed server to its cause and the first command', 'know what to do about a killed server'),
    effort('The same on a phone', 'the same on a phone'),
    effort('The same for a frozen server', 'know what to do about a frozen server'),
    effort(
      'Create an R3 stream that keeps 7 days in the preselected account, from the palette',
      'create an R3 stream that keeps 7 days, from the palette',
    ),
    effort('The same from the list of streams', 'create an R3 stream that keeps 7 days, from the navigation'),
    effort('Create a pull consumer and read from it', 'create a pull consumer and read from it'),
    effort('Restart a server, until its leaders are back', 'take a server out for a restart'),
    effort("Replace all of a dead server's replicas", 'replace every replica of a dead server'),
  ],
  'flooded watches': [
    summaryHead,
    ...['without the service', 'through the service'].flatMap((mode) => [
      worst(`A task of the page, ${mode}`, `a flooded watch ${mode}: tasks of the page`),
      worst(`From a key to the next frame, ${mode}`, `a flooded watch ${mode}: from a key to the next frame`),
    ]),
    ...besideWatches('one watch', 'a flooded watch through the service'),
    ...besideWatches('five watches', 'a tenant with as many flooded watches as its budget allows'),
  ],
  'reads of tenants': [
    ['One tenant', "The other's median read", 'Its slowest', 'Limit'],
    reads('Three pages fetch 100 messages of 1 MB each', 'three pages fetch 100 messages of 1 MB each'),
    reads('The same if both accounts are imported', 'three pages fetch those messages through an import'),
    reads('Three pages publish 300 messages of 900 kB each', 'three pages publish 300 messages of 900 kB each'),
    reads(
      'Thirty pages start to publish such messages at once, and some are refused',
      'thirty pages publish such messages',
    ),
    reads('Ten pages list 200,000 keys', 'ten pages list 200,000 keys'),
    reads('The same with ten patterns, of which some are refused', 'ten pages list them with ten patterns'),
  ],
  levels: [
    ['Fault', 'System user', 'Monitoring ports', 'Ordinary user', 'The same, limited to `$JS.API.>`'],
    atEachLevel('A follower killed', 'a follower killed'),
    atEachLevel('A leader frozen', 'a leader frozen'),
    atEachLevel('A quorum lost', 'a quorum lost'),
    atEachLevel("An R1 stream's server gone", 'an R1 stream’s server gone'),
  ],
  'first view': [
    summaryHead,
    summary('Complete overview, 30 streams, real', 'first view: overview, 30 streams'),
    summary('Complete overview, 10,000 streams', 'first view: overview, 10,000 streams'),
    summary('First screenful of the stream list, 30 streams, real', 'first view: streams, 30 streams'),
    summary('First screenful of the stream list, 10,000 streams', 'first view: streams, 10,000 streams'),
  ],
  'memory of the service': [
    summaryHead,
    summary('30 streams, real', 'memory of the service, 30 streams'),
    summary('10,000 streams', 'memory of the service, 10,000 streams'),
  ],
  walls: [
    ['Step', 'The wall says', 'With the service', 'Without'],
    onWalls('A server is killed', 'Degraded, A server is not responding', 'n3 killed'),
    onWalls('It is back', 'Healthy', 'n3 started'),
    onWalls('A server is frozen', 'Degraded, A server is not responding', 'n2 frozen'),
    onWalls('All servers are gone', 'NOT LIVE', 'all servers gone'),
    onWalls('They are started again', 'Healthy', 'all servers started'),
    onWalls('The service is killed', 'NOT LIVE', 'service killed', null),
    onWalls('The service is frozen', 'NOT LIVE', 'service frozen', null),
    onWalls('The network drops everything', 'NOT LIVE', 'network silent'),
    onWalls(
      'A new version is installed',
      'Healthy, after a reload',
      'new version taken',
      'new version taken when calm',
    ),
  ],
  alertmanager: [
    ['Our clock', 'Fires after the kill', "Is back after Alertmanager's restart", "Ends after the server's start"],
    ...['5 s ahead', '5 s behind'].map((clock) => [
      clock,
      figure(`our clock ${clock}: fired`),
      figure(`our clock ${clock}, and Alertmanager restarted: fired again`),
      figure(`our clock ${clock}: ended`),
    ]),
  ],
  'streaming failures': [
    ['The active server', 'The page says', 'Page-only', 'Service'],
    inBothModes('Is killed', 'Which standby has taken over', 'killed'),
    inBothModes('Is frozen', 'Clients are not served, and which process to end', 'frozen'),
    inBothModes('Is the last one, and stops', 'No streaming server is running or reachable', 'all stopped'),
  ],
  'streaming rates': [
    ['100,000 messages in one channel', 'Messages a second'],
    rate('Only read, with the official Node client over TCP', 'plain read'),
    rate('Copied to R1 by the engine in Node over WebSocket', 'copy to R1'),
    rate('The same, read back from both sides and compared', 'reading back from R1'),
    rate('Copied to R3', 'copy to R3'),
    rate('The same, read back and compared', 'reading back from R3'),
  ],
};
