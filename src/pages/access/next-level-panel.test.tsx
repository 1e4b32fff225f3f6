// @vitest-environment jsdom
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, expect, it } from 'vitest';
import { loadPageMessages, startI18n } from '#app/i18n/start.ts';
import { systemUserRecipe } from '#domain/session/access/recipes.ts';
import { NextLevelPanel } from './next-level-panel.tsx';

beforeAll(() => startI18n().then(loadPageMessages));
afterEach(cleanup);

const recipe = () => screen.queryByLabelText('A system user')?.textContent;

it('shows the recipe for the login, and switches to another', () => {
  const login = { user: 'shop', account: '$G' };
  render(<NextLevelPanel level="account" login={login} />);
  expect(recipe()).toBe(systemUserRecipe('user', login));
  fireEvent.click(screen.getByText('Helm values'));
  expect(recipe()).toBe(systemUserRecipe('helm'));
  expect(screen.getByLabelText('Command for the service').textContent).toContain('nats-headless');
});

it('guesses nothing from monitoring ports alone, and does not offer them again', () => {
  const { rerender } = render(<NextLevelPanel level="monitoring" login={undefined} />);
  expect(recipe()).toBeUndefined();
  expect(screen.queryByText('The monitoring ports')).toBeNull();
  rerender(<NextLevelPanel level="monitoring" login={{ user: '', account: '$G' }} />);
  expect(recipe()).toBe(systemUserRecipe('open'));
});
