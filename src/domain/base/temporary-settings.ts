import * as v from 'valibot';

/**
 * While Conclave has changed a stream's settings for a move, this key in the stream's metadata holds the real ones as
 * JSON. Any Conclave can therefore set them back, whatever has become of the one that changed them.
 */
export const realSettingsKey = 'conclave.real-settings';

const realSettings = v.strictObject({ retention: v.literal('interest'), discard: v.picklist(['old', 'new']) });
export type RealSettings = v.InferOutput<typeof realSettings>;

/** `null`: the value is missing, or Conclave has not written it. */
export function readRealSettings(value: unknown): RealSettings | null {
  const read = v.safeParse(v.pipe(v.string(), v.parseJson(), realSettings), value);
  return read.success ? read.output : null;
}
