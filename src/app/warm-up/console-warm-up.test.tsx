// @vitest-environment jsdom
import { act } from '@testing-library/react';
import { expect, it } from 'vitest';
import { startI18n } from '#app/i18n/start.ts';
import { OverviewPage } from '#app/screens.tsx';
import { ConsoleShell } from '#app/shell/console-shell.tsx';
import { warmUp } from './warm-up.tsx';

it('renders the whole overview, and leaves no trace of its sample in the page', async () => {
  await startI18n();
  await OverviewPage.preload();
  const traces = () => [document.documentElement.outerHTML, location.href, localStorage.length, sessionStorage.length];
  const before = traces();
  const element = await act(() => warmUp(<ConsoleShell />, new AbortController().signal));
  expect(element.querySelector('[data-testid="overview-sentence"]')?.textContent).toBe('Healthy');
  expect(element.querySelector('[data-testid="cluster-picture"] [data-testid="server-row"]')).not.toBeNull();
  expect(traces()).toEqual(before);
}, 60_000);
