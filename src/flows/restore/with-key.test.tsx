// @vitest-environment jsdom
import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { Select } from '../../ui/field';
import { WithKey } from './with-key';

afterEach(cleanup);

it('shows the configuration key without adding it to the accessible name', () => {
  render(
    <WithKey configKey="num_replicas" layout="field">
      <Select label="Replicas" value="1" options={[{ value: '1', label: '1' }]} onValue={() => undefined} />
    </WithKey>,
  );
  expect(screen.getByText('num_replicas')).toBeDefined();
  expect(screen.getByRole('combobox', { name: 'Replicas' })).toBeDefined();
});
