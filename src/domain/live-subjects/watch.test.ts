import { expect, it } from 'vitest';
import { coversInboxes } from './watch.ts';

it('knows the subjects that can match an inbox', () => {
  const covering = ['>', '*.>', '*.*.*', '_INBOX.>', '_INBOX_worker.*', '_R_.>'];
  expect([...covering, '*', '*.orders.>', 'orders.>', 'orders._INBOX.*', ''].filter(coversInboxes)).toEqual(covering);
});
