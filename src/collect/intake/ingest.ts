import type { Observation, Undecodable } from '#domain/replies/observation.ts';
import type { IntakeEntry } from './intake.ts';
import { IntakeDecoder, type DecodedEntry } from './intake-decoder.ts';
import type { IntakeRecording } from './recording.ts';

/** Ingests one entry. `urgent`: the result should be on screen immediately. */
export type Ingest = (entry: IntakeEntry, urgent: boolean) => DecodedEntry;

/** Receives observations. */
export type ObservationSink = (observations: readonly Observation[], urgent: boolean) => void;

/** The single entry point for input: records, decodes and forwards each entry. */
export function createIngest(
  recording: IntakeRecording,
  sink: ObservationSink,
  onUndecodable?: (undecodable: Undecodable) => void,
): Ingest {
  const decoder = new IntakeDecoder();
  return (entry, urgent) => {
    recording.add(entry);
    const taken = decoder.take(entry);
    if (taken.observations.length > 0) sink(taken.observations, urgent);
    if (taken.problem?.kind === 'undecodable') onUndecodable?.(taken.problem.undecodable);
    return taken;
  };
}

/** The replies and events that could not be decoded so far. */
export class UndecodableTally {
  count = 0;
  latest: Undecodable | null = null;

  readonly add = (undecodable: Undecodable): void => {
    this.count += 1;
    this.latest = undecodable;
  };
}
