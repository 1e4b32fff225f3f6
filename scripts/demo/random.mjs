// @ts-check
import { randomBytes, randomInt } from 'node:crypto';

/** @param {string} kind such as `ord` */
export const newId = (kind) => `${kind}_${randomBytes(6).toString('hex')}`;

/** A whole number; both bounds are possible. @param {number} least @param {number} most */
export const between = (least, most) => randomInt(least, most + 1);

/**
 * @template T
 * @param {readonly T[]} choices at least one
 */
export const oneOf = (choices) => /** @type {T} */ (choices[randomInt(choices.length)]);
