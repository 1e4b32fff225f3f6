export const labelColours = ['violet', 'pink', 'blue', 'green', 'grey'] as const;

/** What tells production from staging at a glance. */
export interface ColouredLabel {
  readonly text: string;
  readonly colour: (typeof labelColours)[number];
}
