/** The documents of the list of expected assets. */

export const listKind = { name: 'expected-assets', version: 1 };
export const tracesKind = { name: 'expected-traces', version: 1 };
/** Changes with the list. Other tabs read this to notice that. */
export const revisionKind = { name: 'expected-revision', version: 1 };
