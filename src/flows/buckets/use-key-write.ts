import { useState } from 'react';
import { subjectOfKey } from '#domain/base/bucket-names.ts';
import type { Count } from '#domain/base/count.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { ServerMs } from '#domain/base/time.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { isMarker } from '#domain/buckets/key-row.ts';
import { headerValue } from '#domain/failures/copy-headers.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';
import type { Translate } from '#ui/translate.ts';
import { describeQueryFailure } from '#flows/account/failure-text.ts';

/** The value of a key that the user has seen. */
export interface SeenValue {
  readonly revision: Count;
  readonly at: ServerMs;
  readonly value: Uint8Array;
  readonly ttl?: string | undefined;
}

type Failure = AccountQueryError | OpError;

/** A write that was refused because the key has changed. */
export interface KeyConflict {
  readonly mine: Uint8Array;
  /** `null`: the key has no value any more. */
  readonly theirs: SeenValue | null;
}

/** A replicated stream uses the second code while the other write is still on its way. */
const isConflict = (failure: Failure) =>
  'kind' in failure && failure.kind === 'refused' && (failure.code === 10071 || failure.code === 10164);

export function describeKeyFailure(t: Translate, failure: Failure): string {
  return isConflict(failure) ? t('buckets:keys.conflict.changed') : describeQueryFailure(t, failure);
}

/** Writes a value in place of the one that was seen, and of no other. If there is another, it is read. */
export function useKeyWrite(stream: StreamKey, onWritten: () => void) {
  const ask = useRunAccountQuery();
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<Failure | null>(null);
  const [conflict, setConflict] = useState<KeyConflict | null>(null);
  const readConflict = async (key: string, mine: Uint8Array): Promise<KeyConflict | null> => {
    const subject = subjectOfKey(streamPlace(stream).name, key);
    const last = await ask('message', { stream, at: { kind: 'last', subject } });
    if (!last.ok) return null;
    if (last.value === null || isMarker(last.value)) return { mine, theirs: null };
    const { seq, time, body } = last.value;
    return {
      mine,
      theirs: { revision: seq, at: time, value: body, ttl: headerValue(last.value, 'Nats-TTL') ?? undefined },
    };
  };
  /** `seen` is `null` if the key must have no value. */
  const write = async (
    key: string,
    value: Uint8Array,
    seen: { readonly revision: Count; readonly at?: ServerMs } | null,
    ttl: string | undefined,
  ) => {
    if (isBusy) return;
    setBusy(true);
    setProblem(null);
    const answer = await ask('keyWrite', {
      stream,
      key,
      ...(seen?.at !== undefined && { seenAt: seen.at }),
      write: { kind: 'put', value, revision: seen?.revision ?? 0, ...(ttl !== undefined && { ttl }) },
    });
    const found = !answer.ok && isConflict(answer.error) ? await readConflict(key, value) : null;
    setBusy(false);
    if (answer.ok) onWritten();
    else if (found === null) setProblem(answer.error);
    else setConflict(found);
  };
  return { write, isBusy, problem, conflict, forgetConflict: () => setConflict(null) };
}
