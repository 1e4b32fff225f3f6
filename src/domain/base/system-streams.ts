import { streamPlace, type StreamKey } from './ids.ts';

/** Streams in which servers store MQTT sessions and messages. Conclave never deletes from them. */
export function isSystemMade(key: StreamKey): boolean {
  return streamPlace(key).name.startsWith('$MQTT_');
}
