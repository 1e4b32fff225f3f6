import { expect, it } from 'vitest';
import { backupName } from './backup.ts';

it('a backup is named after its stream and time', () => {
  const at = new Date('2026-11-21T18:30:05.123Z');
  expect(backupName('ORDERS', at)).toBe('ORDERS-20261121T183005Z.tar');
  expect(backupName('订单', at)).toBe('订单-20261121T183005Z.tar');
});
