/** The rows of a plan, worst first. `change`: what the action is for. */
export const consequenceKinds = ['lost', 'unavailable', 'underReplicated', 'quorum', 'risk', 'change'] as const;

export type ConsequenceKind = (typeof consequenceKinds)[number];

/** The sentences of each row. A row without any is left out. */
export type Consequences = Readonly<Partial<Record<ConsequenceKind, readonly string[]>>>;
