// @vitest-environment jsdom
import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { CheckField, RadioField } from './choice-field.tsx';
import { Select, TextArea, TextField } from './field.tsx';

afterEach(cleanup);

const caption = { label: 'Replicas', configKey: 'num_replicas' };
const choice = { value: '1', options: [{ value: '1', label: '1' }], onValue: () => undefined };

it.each([
  ['TextField', 'textbox', () => <TextField {...caption} />],
  ['TextArea', 'textbox', () => <TextArea {...caption} />],
  ['Select', 'combobox', () => <Select {...caption} {...choice} />],
  ['RadioField', 'group', () => <RadioField {...caption} {...choice} />],
  ['CheckField', 'checkbox', () => <CheckField {...caption} checked onChecked={() => undefined} />],
])('%s shows the configuration key without adding it to the accessible name', (_, role, Field) => {
  render(<Field />);
  expect(screen.getByText('num_replicas')).toBeDefined();
  expect(screen.getByRole(role, { name: 'Replicas' })).toBeDefined();
});

it('leaves out a configuration key that only repeats the label', () => {
  const { container } = render(<TextField label="Subjects" configKey="subjects" />);
  expect(container.textContent).toBe('Subjects');
});
