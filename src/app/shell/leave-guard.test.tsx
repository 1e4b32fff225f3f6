// @vitest-environment jsdom
import { act, cleanup, render } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { createStore } from 'zustand';
import { workInProgress } from '#state/actions/work-in-progress.ts';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { LeaveGuard } from './leave-guard.tsx';

afterEach(cleanup);

it.each([
  [
    'worker',
    [
      { kind: 'streamingMove', name: 'old', account: 'APP' },
      { kind: 'streams', name: '', account: null },
    ],
  ],
  ['service', []],
])('runs hold the page of a %s only if they would end with it, and until they pause', (home, works) => {
  const tasks = [{ kind: 'streamingMove', choices: { system: 'old', account: 'APP' } }, { kind: 'streamPurge' }];
  const inState = (state: string) => ({ rows: tasks.map((task) => ({ task, state })), loaded: true });
  const listing = createStore(() => inState('running'));
  const client = {
    home,
    state: createStore(() => ({ health: 'answering', status: null, person: { role: 'operator' } })),
    visible: () => undefined,
    subscribe: (_topic: string, _filter: object, listener: () => void) => listing.subscribe(listener),
    rows: () => ({ listing }),
  } as unknown as EngineClient;
  render(
    <EngineProvider client={client}>
      <LeaveGuard />
    </EngineProvider>,
  );
  expect(workInProgress.getState().works).toEqual(works);
  act(() => listing.setState(inState('paused')));
  expect(workInProgress.getState().works).toEqual([]);
});
