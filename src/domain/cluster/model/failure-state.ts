/** What has become of a failed message. `unknown`: it may or may not have been sent again. */
export const failureStates = [
  'waiting',
  'failedAgain',
  'sentAgain',
  'processed',
  'unknown',
  'dismissed',
  'gone',
] as const;

export type FailureState = (typeof failureStates)[number];

/** It can be sent again, and nobody has done so yet with success. */
export const isOpen = (state: FailureState) => state === 'waiting' || state === 'failedAgain';

/** Its consumer has processed it after all, or a person has given it up. */
export const isSettled = (state: FailureState) => state === 'processed' || state === 'dismissed';
