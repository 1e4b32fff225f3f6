// @vitest-environment jsdom
import { act, cleanup, renderHook } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { emptyDraft } from '#domain/publishing/publish-draft.ts';
import { usePublishDraft } from './use-publish-draft.ts';

afterEach(cleanup);

/** Opens the form of a stream whose subjects are not known yet. */
const openDraft = (key: string) =>
  renderHook((subject: string) => usePublishDraft(key, () => ({ ...emptyDraft, subject })), { initialProps: '' });

it('suggests the subject of a configuration that arrives after the form has opened, and then keeps it', () => {
  const { result, rerender } = openDraft('C1\nLATE');
  rerender('orders.new');
  expect(result.current[0].subject).toBe('orders.new');
  rerender('orders.other');
  expect(result.current[0].subject).toBe('orders.new');
});

it('does not fill in a subject that the user has cleared', () => {
  const { result, rerender } = openDraft('C1\nCLEARED');
  rerender('orders.new');
  act(() => result.current[1]({ subject: '' }));
  expect(result.current[0].subject).toBe('');
});
