// @vitest-environment jsdom
import { act, cleanup, renderHook } from '@testing-library/react';
import { afterEach, describe, expect, it } from 'vitest';
import { minute } from '#domain/config/schema/duration.ts';
import { streamConfig, streamFields } from '#domain/config/stream/fields.ts';
import { draftKeys } from '#state/stored/saved-drafts.ts';
import { useEditForm } from './use-edit-form.ts';

const opened = streamConfig({ name: 'S', subjects: ['a'], replicas: 1 });
const keys = draftKeys('stream', 'APP/S', { store: 'k1', name: 'C1' });

function open() {
  const first = { config: opened, unknown: [] };
  const { result, rerender } = renderHook(({ isReviewed }) => useEditForm(streamFields, first, keys, isReviewed), {
    initialProps: { isReviewed: false },
  });
  return {
    form: () => result.current,
    review: (isReviewed: boolean) => rerender({ isReviewed }),
    type: (field: string, text: string) => act(() => result.current.form.setValue(field, text)),
    progress: (to: 'typing' | 'sent' | 'done') => act(() => result.current.progress(to)),
    follow: (config: typeof opened) => act(() => result.current.follow({ config, unknown: [] })),
  };
}

afterEach(() => {
  cleanup();
  sessionStorage.clear();
});

describe('an edit made while the previous one is still being sent', () => {
  it('is kept whatever the outcome of the previous one', () => {
    const edit = open();
    edit.type('replicas', '3');
    edit.review(true);
    edit.progress('sent');
    edit.review(false);
    edit.progress('done');
    edit.type('maxAge', '2h');
    edit.review(true);
    edit.follow({ ...opened, replicas: 3 });
    expect(edit.form().config).toMatchObject({ replicas: 3, maxAge: 120 * minute });
    expect(edit.form().meanwhile.map(({ field }) => field)).toEqual(['replicas']);
    expect(edit.form().isTouched).toBe(true);
  });

  it('starts from the result of the previous one', () => {
    const edit = open();
    edit.type('replicas', '3');
    edit.review(true);
    edit.progress('sent');
    edit.progress('done');
    edit.review(false);
    expect(edit.form().isTouched).toBe(false);
    expect(edit.form().base.replicas).toBe(3);
  });

  it('is restored by undoing a restart of the form', () => {
    const edit = open();
    edit.type('replicas', '3');
    edit.review(true);
    act(() => edit.form().restart());
    edit.progress('sent');
    edit.progress('done');
    act(() => edit.form().undo?.());
    edit.review(false);
    expect(edit.form().config.replicas).toBe(3);
    expect(edit.form().isTouched).toBe(true);
  });
});
