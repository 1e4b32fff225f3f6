import { expect } from 'vitest';
import { crc32c } from '#domain/backups/crc32c.ts';
import { fc, test } from '#testing/property.ts';
import { serviceChecksums } from './checksums.ts';

const checksums = await serviceChecksums();

test.prop([fc.uint8Array({ minLength: 1 }), fc.nat(100_000), fc.nat(7)])(
  "the service's CRC-32C is that of a page",
  (pattern, length, offset) => {
    const bytes = Buffer.alloc(length, pattern).subarray(offset);
    expect(checksums.crc32c(bytes)).toBe(crc32c(bytes));
  },
);
