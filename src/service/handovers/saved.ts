/** The two documents of the state folder that handovers use. */
import * as v from 'valibot';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { serverMs } from '#domain/base/time.ts';
import { handoverKinds, handoverStates, simpleTroubles, stepNames } from '#domain/handovers/handover.ts';
import type { OriginNote } from '#domain/handovers/origin-note.ts';
import type { HandoverRecord } from '#domain/handovers/record.ts';
import type { DocumentKind } from '#engine/storage/document-store.ts';
import { isRecord } from '#lib/is-record.ts';
import { saved } from '#service/state/history-format.ts';

const { time, stream } = saved;
const list = <Item extends v.GenericSchema>(item: Item) => v.pipe(v.array(item), v.readonly());
const number = v.number();
const serverTime = v.nullable(v.pipe(number, v.transform(serverMs)));
const end = v.object({ cluster: v.nullable(v.string()), stream });
const consumers = list(v.object({ name: v.string(), settings: v.string(), floor: number, delivered: number }));
const failure = v.custom<AccountQueryError>((value) => isRecord(value) && typeof value['kind'] === 'string');

const record: v.GenericSchema<unknown, HandoverRecord> = v.object({
  id: v.string(),
  kind: v.picklist(handoverKinds),
  stream,
  person: v.string(),
  startedAt: time,
  legs: list(v.object({ from: end, to: end })),
  steps: list(v.object({ name: v.picklist(stepNames), leg: number })),
  step: number,
  state: v.picklist(handoverStates),
  trouble: v.nullable(
    v.variant('kind', [
      v.object({ kind: v.picklist(simpleTroubles) }),
      v.object({ kind: v.literal('differs'), sequence: number }),
      v.object({ kind: v.literal('lacks'), sequence: number }),
      v.object({ kind: v.literal('replicaShort'), server: v.string() }),
      v.object({ kind: v.literal('request'), failure }),
    ]),
  ),
  isReturning: v.boolean(),
  tally: v.object({
    verified: number,
    pauses: list(number),
    redelivered: number,
    recovered: number,
    inBoth: number,
    superseded: number,
  }),
  seen: v.exactOptional(
    v.object({
      created: v.exactOptional(serverTime),
      messages: number,
      firstSeq: number,
      lastSeq: number,
      firstTime: serverTime,
      lastTime: serverTime,
    }),
  ),
  old: v.string(),
  wanted: v.string(),
  canReset: v.boolean(),
  mayStrand: v.boolean(),
  consumers,
  untouched: list(v.string()),
  placed: v.optional(list(v.string()), []),
  verifiedTo: number,
  lastSeq: number,
  hasExtras: v.boolean(),
  closedAt: v.nullable(time),
});

const note: v.GenericSchema<unknown, OriginNote> = v.pipe(
  v.object({
    origin: stream,
    settings: v.string(),
    lastSeq: number,
    firstNeeded: v.optional(number),
    seenAt: time,
    consumers,
  }),
  // 0.3.0 has saved only the floors.
  v.transform((one) => ({
    ...one,
    firstNeeded: one.firstNeeded ?? Math.min(one.lastSeq, ...one.consumers.map(({ floor }) => floor)) + 1,
  })),
);

/** The unfinished handovers. */
export const handoversDocument: DocumentKind = { name: 'handovers', version: 1 };
/** By mirror, what is known of its origin. */
export const originsDocument: DocumentKind = { name: 'origins', version: 1 };

export const readHandovers = (value: unknown) => readable(record, value).map(withKeptCopy);
export const readOrigins = (value: unknown) => new Map(readable(v.tuple([stream, note]), value));

/** A conversion that 0.3.0 has saved would end by deleting the previous stream. */
function withKeptCopy(one: HandoverRecord): HandoverRecord {
  if (one.kind !== 'convert') return one;
  return { ...one, steps: one.steps.with(-1, { name: 'keep', leg: one.legs.length - 1 }) };
}

function readable<Item>(item: v.GenericSchema<unknown, Item>, value: unknown): readonly Item[] {
  return v.parse(v.fallback(v.array(v.unknown()), []), value).flatMap((one) => {
    const read = v.safeParse(item, one);
    return read.success ? [read.output] : [];
  });
}
