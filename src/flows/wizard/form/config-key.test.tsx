// @vitest-environment jsdom
import { cleanup, render, screen, within } from '@testing-library/react';
import { FormProvider, useForm, type FieldValues } from 'react-hook-form';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { consumerFields } from '#domain/config/consumer/fields.ts';
import { blankDrafts } from '#domain/config/form/draft.ts';
import type { ConfigFields, EditRestriction, Shape, Shapes } from '#domain/config/schema/field.ts';
import { keyValueFields, objectFields } from '#domain/config/stream/buckets.ts';
import { streamFields } from '#domain/config/stream/fields.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { bucketFormTexts } from '#flows/wizard/bucket/bucket-form-text.ts';
import { consumerFormTexts } from '#flows/wizard/consumer/consumer-form-text.ts';
import { streamFormTexts } from '#flows/wizard/stream/stream-form-text.ts';
import type { FormTexts } from './form-texts.ts';
import { FormFrameProvider } from './frame.tsx';
import { FieldGrid } from './group-list.tsx';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

/** Drafts in which every optional part is present and every list of parts has one item. */
function expanded(fields: Shapes): FieldValues {
  const drafts: FieldValues = { ...blankDrafts(fields) };
  for (const [name, shape] of Object.entries(fields)) {
    if (shape.kind === 'part') drafts[name] = expanded(shape.fields);
    if (shape.kind === 'parts') drafts[name] = [expanded(shape.fields)];
  }
  return drafts;
}

/** The key of a field, followed by the keys of everything nested in it. */
function keysOf(shape: Shape, prefix = ''): readonly string[] {
  const key = `${prefix}${shape.wire}`;
  if (shape.kind !== 'part' && shape.kind !== 'parts') return [key];
  const inner = shape.kind === 'part' ? `${key}.` : `${key}[0].`;
  return [key, ...Object.values(shape.fields).flatMap((field) => keysOf(field, inner))];
}

interface FormProps {
  readonly fields: ConfigFields;
  readonly wordsOf: (t: Translate) => FormTexts;
}

function Form({ fields, wordsOf }: FormProps) {
  const { t } = useTranslation();
  const form = useForm({ defaultValues: expanded(fields) });
  const names = Object.keys(fields);
  const locks = new Map<string, EditRestriction>();
  return (
    <FormProvider {...form}>
      <FormFrameProvider frame={{ fields, texts: wordsOf(t), problems: [], locks, version: null, isTouched: false }}>
        <FieldGrid fields={names} />
      </FormFrameProvider>
    </FormProvider>
  );
}

describe.each<[string, ConfigFields, FormProps['wordsOf']]>([
  ['stream', streamFields, streamFormTexts],
  ['consumer', consumerFields, consumerFormTexts],
  ['key-value bucket', keyValueFields, bucketFormTexts],
  ['object store', objectFields, bucketFormTexts],
])('the %s wizard', (_, fields, wordsOf) => {
  it('shows each key that differs from its label, outside that', () => {
    const { container } = render(<Form fields={fields} wordsOf={wordsOf} />);
    const shown = screen
      .getAllByTestId('wizard-field')
      .map((field) => [...field.querySelectorAll('code')].map(({ textContent }) => textContent));
    const labels = screen
      .getAllByTestId('wizard-field')
      .map((field) => [...field.querySelectorAll('label, legend')].map(({ textContent }) => textContent.toLowerCase()));
    expect(shown).toEqual(
      Object.values(fields).map((shape, at) => keysOf(shape).filter((key) => !labels[at]!.includes(key))),
    );
    expect(container.querySelector('label code, legend code')).toBeNull();
  });
});

it.each([
  ['maxAge', 'textbox', 'Maximum age', 'max_age'],
  ['subjects', 'textbox', 'Subjects', null],
  ['denyPurge', 'checkbox', 'Deny purge', 'deny_purge'],
  ['discard', 'group', 'Discard policy', 'discard'],
  ['metadata', 'group', 'Metadata', null],
  ['placement', 'textbox', 'Tags', 'placement.tags'],
  ['sources', 'textbox', 'API prefix', 'sources[0].external.api'],
])('the accessible name in %s is exactly the label', (field, role, name, key) => {
  const fields = Object.fromEntries(Object.entries(streamFields).filter(([one]) => one === field));
  render(<Form fields={fields} wordsOf={streamFormTexts} />);
  const control = within(screen.getByTestId('wizard-field'));
  expect(control.getByRole(role, { name })).toBeDefined();
  expect(control.queryAllByText(key ?? /./, { selector: 'code' })).toHaveLength(key === null ? 0 : 1);
});
