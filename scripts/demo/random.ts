import { randomBytes, randomInt } from 'node:crypto';

/** @param kind such as `ord` */
export const newId = (kind: string): string => `${kind}_${randomBytes(6).toString('hex')}`;

/** A whole number; both bounds are possible. */
export const between = (least: number, most: number): number => randomInt(least, most + 1);

/** @param choices at least one */
export const oneOf = <T>(choices: readonly T[]): T => choices[randomInt(choices.length)] as T;
