import * as v from 'valibot';

/** One entry of `labels` in `config.json`. There is no red or amber, which would read as a state. */
export const labelEntry = v.object({
  /** Its label in the service, or its name under `servers`. Never the name that it reports, which others may share. */
  cluster: v.string(),
  text: v.pipe(v.string(), v.trim(), v.nonEmpty()),
  colour: v.optional(v.picklist(['violet', 'pink', 'blue', 'green', 'grey']), 'violet'),
});

/** What tells production from staging at a glance. */
export type ColouredLabel = Readonly<v.InferOutput<typeof labelEntry>>;
