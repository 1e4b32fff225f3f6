import { expect, it } from 'vitest';
import { nameInWidth, widthInCharacters } from './text-width.ts';

it.each([
  ['', 0],
  ['0.42 ms', 7],
  ['0.42 毫秒', 9],
  ['（サーバー）', 12],
  ['𠮷', 2],
])('estimates "%s" as %i Latin characters wide', (text, width) => {
  expect(widthInCharacters(text)).toBe(width);
});

it.each([
  ['ORDERS', 'ORDERS'],
  ['ORDERS_ARCHIVE', '…ARCHIVE'],
  ['订单归档', '订单归档'],
  ['华东订单归档', '…归档'],
])('fits "%s" into eight characters as "%s"', (text, short) => {
  expect(nameInWidth(text, 8)).toBe(short);
});
