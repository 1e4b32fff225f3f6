import { createHash } from 'node:crypto';
import { describe, expect } from 'vitest';
import { fc, test } from '../testing/property';
import { sha256 } from './sha256';

describe('SHA-256', () => {
  test.prop([fc.string({ unit: 'binary', maxLength: 200 })])('matches the reference implementation', (text) => {
    expect(Buffer.from(sha256(text)).toString('hex')).toBe(createHash('sha256').update(text).digest('hex'));
  });
});
