import { backupCommands } from '#domain/backups/commands.ts';
import type { PeerTarget } from '#domain/actions/commands/command.ts';
import { peerId, streamPlace, type DomainName, type StreamKey } from '#domain/base/ids.ts';
import { hasFeature, isKnownToHave } from '#domain/base/version.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import {
  consumerCli,
  host,
  namedServers,
  pages,
  repair,
  screens,
  shell,
  streamCli,
  subjectConsumers,
  subjectServers,
  subjectStreams,
} from './aids.ts';
import type { Guides, StepAid } from './guide.ts';

/** The guides that `npm run verify findings` follows on real servers: see docs/use/repairs.md. */
export const repairGuides: Guides<FindingCode> = {
  metaNoQuorum(finding) {
    const missing = namedServers(finding, 'servers');
    // A server of unknown version is not sent down the path that could elect an empty leader.
    const countsEmptyVotes = isKnownToHave(versionOf(finding), 'emptyVotes');
    const canRescue = hasFeature(versionOf(finding), 'metaRescue');
    const rescue = repair({ kind: 'metaRescue', domain: domainOf(finding), checks: [] });
    return [
      [...host('status', missing), ...screens('topology')],
      host('start', missing),
      [],
      countsEmptyVotes ? screens('meta', 'lag') : null,
      countsEmptyVotes || canRescue ? null : [],
      countsEmptyVotes || finding.values['have'] !== 1 ? null : [],
      countsEmptyVotes ? null : [...(canRescue ? rescue : []), ...screens('meta')],
    ];
  },
  // The lowered quorum lasts five minutes, so these servers are removed before any is added.
  metaRescue: (finding) => [[], removeMissing(finding), screens('placement')],
  metaPeerGone(finding) {
    const named = namedServers(finding, 'servers');
    return [named.length === 0 ? screens('meta') : null, host('start', named), replaceMissing(finding)];
  },
  metaNotPeer: (finding) => [
    screens('activity'),
    host('stop', subjectServers(finding)),
    screens('meta'),
    [...host('log', subjectServers(finding)), ...screens('topology')],
  ],
  routeMissing: (finding) => [screens('topology'), host('log', subjectServers(finding))],

  streamUnreachable: (finding) => [
    host('start', namedServers(finding, 'servers')),
    [],
    replaceMissing(finding),
    [
      ...firstStream(finding).flatMap((one) =>
        shell(backupCommands(streamPlace(one)).restore, streamPlace(one).account),
      ),
      ...pages(finding),
    ],
  ],
  // Not a removal of the stream's peers, which needs a leader to be verified and does not count what is lost.
  streamNoQuorum: (finding) => [host('start', namedServers(finding, 'servers')), [], replaceMissing(finding)],
  streamLeaderless: (finding) => [screens('topology'), screens('servers'), pages(finding), screens('placement')],
  replicasDiffer(finding) {
    // The evidence is that of the first stream. The next takes its place once it is repaired.
    const streams = firstStream(finding);
    const [fullest = null] = namedServers(finding, 'fullest');
    const isLeader = fullest === finding.values['leader'];
    const canChoose = hasFeature(versionOf(finding), 'preferredLeader');
    const elect = streams.flatMap((stream) =>
      repair({ kind: 'streamStepDown', stream, preferred: canChoose ? fullest : null }),
    );
    const verify = streams.map((stream) => ({ kind: 'verify', stream }) as const);
    const isVerified = 'verifiedAt' in finding.values;
    if (isVerified && !fullest) return [null, null, pages(finding), null, null, null, null, verify];
    return [
      isVerified ? null : [...pages(finding), ...verify],
      finding.values['hasMajority'] === 0 ? pages(finding) : null,
      null,
      isLeader || !canChoose ? null : elect,
      isLeader || canChoose ? null : elect,
      isLeader ? streams.flatMap(backUp) : [],
      isLeader ? streams.map(rebuild) : [],
      isVerified ? verify : null,
    ];
  },
  replicaCountShort: (finding) => [
    screens('placement'),
    subjectStreams(finding).flatMap(backUp),
    subjectStreams(finding).map(rebuild),
  ],
  catchUpStuck(finding) {
    const stuck = namedServers(finding, 'server');
    const streams = subjectStreams(finding);
    return [
      [...host('log', stuck), ...host('disk', stuck)],
      streams.flatMap(stepDown),
      host('restart', stuck),
      [...streams.flatMap(backUp), ...streams.map(rebuild)],
    ];
  },

  streamStalled: (finding) => [
    'exporter' in finding.values ? [] : null,
    'domain' in finding.values ? pages(finding) : null,
    firstStream(finding).flatMap((stream) => streamCli('stream info', stream)),
    screens('topology'),
    subjectStreams(finding).flatMap(stepDown),
  ],
  consumerStalled(finding) {
    const consumers = subjectConsumers(finding);
    return [
      'acks' in finding.values ? [] : null,
      screens('clients'),
      consumers.slice(0, 1).flatMap((consumer) => consumerCli('consumer info', consumer)),
      pages(finding),
      consumers.flatMap((consumer) => repair({ kind: 'consumerStepDown', consumer, preferred: null })),
    ];
  },
  storageFull: (finding) => [
    [...host('disk', subjectServers(finding)), ...screens('streams')],
    host('restart', subjectServers(finding)),
    screens('placement'),
    screens('streams'),
  ],
};

function versionOf({ values: { version } }: Finding): string | null {
  return typeof version === 'string' ? version : null;
}

function firstStream(finding: Finding): readonly StreamKey[] {
  return subjectStreams(finding).slice(0, 1);
}

function domainOf({ subjects: [subject] }: Finding): DomainName {
  if (subject.kind === 'meta') return subject.domain;
  if (subject.kind === 'stream') return streamPlace(subject.stream).domain;
  throw new Error(`a ${subject.kind} has no domain`);
}

function missingPeers(finding: Finding): readonly PeerTarget[] {
  const { peerIds } = finding.values;
  const ids = typeof peerIds === 'object' && 'length' in peerIds ? peerIds : [];
  return [
    ...namedServers(finding, 'servers').map((name) => ({ kind: 'server', name }) as const),
    ...ids.map((id) => ({ kind: 'peer', id: peerId(id) }) as const),
  ];
}

function replaceMissing(finding: Finding): readonly StepAid[] {
  return missingPeers(finding).map((target) => ({ kind: 'replace', target }));
}

/** Nothing is given up here: the plan counts the loss, and the operator must confirm it. */
function removeMissing(finding: Finding): readonly StepAid[] {
  return missingPeers(finding).flatMap((target) =>
    repair({ kind: 'serverRemove', domain: domainOf(finding), target, givenUp: { streams: 0, accounts: [] } }),
  );
}

function stepDown(stream: StreamKey): readonly StepAid[] {
  return repair({ kind: 'streamStepDown', stream, preferred: null });
}

function backUp(stream: StreamKey): readonly StepAid[] {
  return shell(backupCommands(streamPlace(stream)).backup, streamPlace(stream).account);
}

function rebuild(stream: StreamKey): StepAid {
  return { kind: 'rebuild', stream };
}
