import type { Observation } from '../domain/replies/observation';
import type { IntakeEntry } from './intake';
import { IntakeDecoder, type DecodedEntry } from './intake-decoder';
import type { IntakeRecording } from './recording';

/** Takes one entry in. `urgent`: what it says should be on the screen at once. */
export type Ingest = (entry: IntakeEntry, urgent: boolean) => DecodedEntry;

/** Where observations go. */
export type ObservationSink = (observations: readonly Observation[], urgent: boolean) => void;

/** The one way in: each entry is recorded, decoded and handed on. */
export function createIngest(recording: IntakeRecording, sink: ObservationSink): Ingest {
  const decoder = new IntakeDecoder();
  return (entry, urgent) => {
    recording.add(entry);
    const taken = decoder.take(entry);
    if (taken.observations.length > 0) sink(taken.observations, urgent);
    return taken;
  };
}
