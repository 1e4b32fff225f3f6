// @vitest-environment jsdom
import { fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { createCommands } from '#commands/create-commands.ts';
import { openConsole, until } from '#testing/console.tsx';
import { addStream, generateCluster } from '#testing/scripted-server/cluster.ts';
import { writing } from './flows.tsx';

const code = { flows: writing.flows, commands: () => Promise.resolve(createCommands) };

const config = { subjects: ['a.b', 'a.c'], max_age: 3600e9, duplicate_window: 60e9 };

function open(path: string) {
  const cluster = generateCluster({ servers: 4, streams: 0, accounts: ['APP'], imports: ['APP'], version: '2.15.3' });
  addStream(cluster, 'APP', 'A', ['n1', 'n2', 'n3'], { config, consumers: ['billing', 'mailer'] });
  return openConsole(code, cluster, `streams/APP/A${path}`);
}

const shows = (id: string, text: string) => until(() => expect(screen.getByTestId(id).textContent).toContain(text));
const footer = () => within(screen.getByRole('dialog').querySelector('footer')!);
const type = async (label: RegExp, value: string) =>
  fireEvent.change(await until(() => screen.getByLabelText(label)), { target: { value } });

describe('a plan', () => {
  it('names its place and the consumers that go, and has its button in the footer', async () => {
    await open('?action=delete');
    await shows('plan-questions', 'billing and mailer');
    await shows('plan-place', 'Account APP in C1');
    expect(screen.getByTestId('plan-answer').dataset['state']).toBe('crit');
    expect(footer().getByText('Delete A').getAttribute('aria-disabled')).toBe('true');
  });

  it('that is refused offers the way on instead of its button', async () => {
    await open('?action=remove-peer');
    await shows('plan-answer', 'This replica is responding.');
    expect(
      footer()
        .getAllByRole('button')
        .map(({ textContent }) => textContent),
    ).toEqual(['Cancel', 'Move replica…']);
    fireEvent.click(footer().getByText('Move replica…'));
    await until(() => footer().getByText('Move replica off n1'));
    await shows('plan-answer', 'By the counts, removes no message');
  });

  it('to seal says so, and shows durations in units', async () => {
    await open('?action=seal');
    await shows('setting-changes', 'Maximum age1');
    expect(screen.getByTestId('setting-changes').textContent).not.toContain('3600000000000');
    expect(footer().getByText('Seal A')).toBeDefined();
  });
});

describe('the editor', () => {
  it('folds what is locked, and does not round a duration in its review', async () => {
    await open('/edit');
    await type(/^Maximum age/, '90s');
    expect(screen.getByTestId<HTMLDetailsElement>('wizard-locked').open).toBe(false);
    expect(document.querySelector('[data-fields] :disabled')).toBeNull();
    fireEvent.click(screen.getByText('Next: Review'));
    await shows('wizard-differences', '1m30s');
    expect(screen.getByTestId('wizard-step').textContent).not.toMatch(/2\smin/);
  });

  it('refuses subjects that are separated by a comma', async () => {
    await open('/edit');
    await type(/^Subjects/, 'a.b,a.c');
    await shows('wizard-step', 'A comma does not separate subjects.');
    fireEvent.click(screen.getByText('Next: Review'));
    await shows('plan-answer', 'Fix the validation errors first');
  });
});
