// @vitest-environment jsdom
import { cleanup, render, screen } from '@testing-library/react';
import { FormProvider, useForm } from 'react-hook-form';
import { afterEach, beforeAll, expect, it } from 'vitest';
import type { Limit } from '#domain/base/count.ts';
import { streamFields } from '#domain/config/stream/fields.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { FormFrameProvider, type FormFrame } from './frame.tsx';
import { UnitControl } from './unit-control.tsx';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

const texts = { fieldLabel: () => '', fieldHelp: () => '' } as unknown as FormFrame['texts'];
const plain = { fields: streamFields, texts, problems: [], locks: new Map(), version: null, isTouched: false };

function Window({ filledIn }: { readonly filledIn: Readonly<Record<string, Limit>> }) {
  const form = useForm({ defaultValues: { duplicateWindow: '' } });
  const shape = streamFields.duplicateWindow;
  return (
    <FormProvider {...form}>
      <FormFrameProvider frame={{ ...plain, filledIn }}>
        <UnitControl path="duplicateWindow" shape={shape} label="Window" help="" />
      </FormFrameProvider>
    </FormProvider>
  );
}

it.each([
  [{}, '2m'],
  [{ duplicateWindow: 60_000_000_000 }, '1m'],
])('an empty field shows the default of these servers: %j', (filledIn, shown) => {
  render(<Window filledIn={filledIn} />);
  expect(screen.getByLabelText<HTMLInputElement>('Window').placeholder).toBe(shown);
});
