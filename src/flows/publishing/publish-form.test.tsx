// @vitest-environment jsdom
import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, expect, it } from 'vitest';
import { emptyDraft, faultsOf } from '#domain/publishing/publish-draft.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { PublishForm } from './publish-form.tsx';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

it('shows the template marks as they are typed, although they look like placeholders', () => {
  const draft = { ...emptyDraft, mode: 'many' } as const;
  render(<PublishForm draft={draft} faults={faultsOf(draft)} model={null} onChange={() => undefined} />);
  expect(
    screen.getByText('{{n}} is replaced with the message number and {{time}} with the time it is sent.'),
  ).toBeDefined();
});
