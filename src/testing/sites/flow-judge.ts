/** Compares what Conclave said about a case with what happened to its messages. */
import type { Bounds } from '#domain/cluster/balance/bounds.ts';
import type { CopyBalance } from '#domain/cluster/balance/copies/copy-balance.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { TrueCounts } from './flow.ts';
import type { FlowCase } from './flow-cases.ts';

export interface Heard {
  /** Of all findings that were ever open for the stream that copies, its upstreams and their consumers. */
  readonly codes: ReadonlySet<FindingCode>;
  readonly links: readonly { readonly truth: TrueCounts; readonly balance: CopyBalance | undefined }[];
}

const ofLoss: readonly FindingCode[] = ['upstreamSkipped', 'upstreamMayBeSkipped', 'upstreamRecreated'];
const ofStall: readonly FindingCode[] = ['streamStalled', 'upstreamRecreated'];
/** True of any link that is cut or frozen, whether or not it then loses messages. */
const ofOutage: readonly FindingCode[] = [
  'streamStalled',
  'upstreamDropsSoon',
  'consumerUnbound',
  'streamUnreachable',
  'consumerUnavailable',
];

export function judgeFlow(one: FlowCase, { codes, links }: Heard, line: string) {
  const total = (figure: 'skipped' | 'waiting' | 'twice' | 'repeated') =>
    links.reduce((sum, { truth }) => sum + truth[figure], 0);
  const [isLossy, isStalled, isDoubled] = [total('skipped') > 0, total('waiting') > 0, total('twice') > 0];
  const isRepeated = total('repeated') > 0;
  // No figure of the servers shows repeats that are fewer than the sequences which a link has passed without storing them.
  const showsRepeats =
    !one.isFiltered && !one.isRecreated && ['none', 'small'].includes(one.extra) && !isLossy && !isStalled;
  const hasOutage = [...one.from, one.to].some((site) => site !== 'hub') || one.isRecreated;
  // Thirty seconds after its start, 2.11 deletes the consumers of all links as orphans.
  const isInterrupted = hasOutage || line === '2.11';
  const has = (some: readonly FindingCode[]) => some.some((code) => codes.has(code));
  const isLeftBehind = links.every(({ truth }) => truth.hasMovedOn);
  // Before 2.15 a source reports no position, and the stream's own publishers keep its sequence moving.
  const hidesStall = line === '2.11' && one.kind === 'source' && one.extra === 'publishers';
  const allowed = [
    ...(hasOutage || isLossy || isStalled ? ofOutage : []),
    ...(isLossy || isStalled ? ofLoss : []),
    ...(isInterrupted && isUncountable(one) ? (['upstreamMayBeSkipped'] as const) : []),
    ...(one.isRecreated ? (['upstreamRecreated'] as const) : []),
    ...(isRepeated ? (['upstreamRepeated'] as const) : []),
    ...(isDoubled ? (['upstreamDoubled'] as const) : []),
  ];
  const errors = [
    // A link that stays stalled never passes what it has lost, and its finding says that the upstream is removing it.
    ...(isLossy && !has(ofLoss) && !(one.account === 'BARE' && has(ofStall)) ? ['the loss raised no finding'] : []),
    ...(isStalled && !has(ofStall) && !((isLeftBehind || hidesStall) && has(ofLoss))
      ? ['the stall raised no finding']
      : []),
    ...(isDoubled && !has(['upstreamDoubled']) ? ['the duplicates raised no finding'] : []),
    ...(isRepeated && showsRepeats && !has(['upstreamRepeated']) ? ['the repeats raised no finding'] : []),
    ...[...codes].filter((code) => !allowed.includes(code)).map((code) => `false finding ${code}`),
    // The balance of a link starts again with its upstream.
    ...(one.isRecreated ? [] : links.flatMap(({ truth, balance }) => outOfBounds(truth, balance))),
  ];
  const kind = isLossy ? 'loss' : isStalled ? 'stall' : isDoubled ? 'duplicates' : isRepeated ? 'repeats' : 'healthy';
  return { kind, errors };
}

/** Its upstream removes messages sooner than an outage ends, and no figure of the servers shows whether they had been copied. */
function isUncountable({ isFiltered, extra, kind, limit, retention }: FlowCase): boolean {
  const hidesGaps = extra === 'publishers' || extra === 'overlap' || (extra === 'small' && kind === 'mirror');
  return (isFiltered || hidesGaps) && (limit.startsWith('max_') || retention !== 'limits');
}

function outOfBounds(truth: TrueCounts, balance: CopyBalance | undefined): readonly string[] {
  if (balance === undefined) return ['no balance'];
  const text = ({ least, most }: Bounds) => `${least} to ${most}`;
  // Repeats count as copied, and what a link has left behind in its upstream as skipped.
  const leftBehind = truth.hasMovedOn ? truth.waiting : 0;
  const atMost = { ...truth, copied: truth.copied + truth.repeated, skipped: truth.skipped + leftBehind };
  return (['copied', 'skipped', 'waiting', 'twice'] as const)
    .filter((figure) => atMost[figure] < balance[figure].least || truth[figure] > balance[figure].most)
    .map((figure) => `${figure} is ${truth[figure]}, not ${text(balance[figure])}`);
}
