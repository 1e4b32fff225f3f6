/** The two ways to ask whether a server may stop. Each holds the grant after a yes. */
import type { Page } from '@playwright/test';
import { goTo } from '#e2e/support/console.ts';
import { verdict } from '#e2e/support/maintenance.ts';
import type { serveForScripts } from '#e2e/support/scripted-service.ts';
import type { StopCase } from './cases.ts';

export interface Answer {
  readonly isYes: boolean;
  readonly words: string;
}

interface Asker {
  ask(one: StopCase, seconds: number): Promise<Answer>;
  cancel(one: StopCase): Promise<unknown>;
}

export function commandAsker({ conclave }: Awaited<ReturnType<typeof serveForScripts>>): Asker {
  return {
    async ask({ target, accepted, acceptsElections }, seconds) {
      const options = [
        ...accepted.map((name) => `--accept ${name}`),
        ...(acceptsElections ? ['--accept-elections'] : []),
      ];
      const { code, output } = await conclave(
        ['maintenance begin', target, '--timeout', seconds, ...options].join(' '),
      );
      return { isYes: code === 0, words: output.replace(/^\((node:|Use ).*\n/gm, '') };
    },
    cancel: ({ target }) => conclave(`maintenance cancel ${target}`),
  };
}

/** An operator who accepts the same streams as the script, and presses every other button that leads on. */
export function pageAsker(page: Page, command: Asker): Asker {
  const next = verdict(page).getByRole('button', { name: /^(Accept|Prepare|Continue|Retry|Move \d)/ });
  const look = () =>
    verdict(page).evaluate((section) => ({
      state: section.getAttribute('data-state'),
      words: section.textContent,
      stopping: [...document.querySelectorAll('[data-testid="stopping-asset"]')].map((row) =>
        row.getAttribute('data-name'),
      ),
    }));
  const cancel = async (one: StopCase) => {
    await goTo(page, 'servers');
    await command.cancel(one);
  };
  return {
    cancel,
    async ask(one, seconds) {
      await goTo(page, `servers/${one.target}/maintenance`);
      const isAccepted = (name: string | null) => one.accepted.includes(name ?? '');
      for (const until = Date.now() + seconds * 1000; ;) {
        const { state, words, stopping } = await look();
        if (state === 'safe' && stopping.every(isAccepted)) return { isYes: true, words };
        const isRefused = (state === 'prepare' || state === 'safe') && !stopping.every(isAccepted);
        if (isRefused || Date.now() > until) return cancel(one).then(() => ({ isYes: false, words }));
        // The button may be withdrawn at any moment, so this only looks again if there is none.
        await next.click({ timeout: 500 }).catch(() => null);
      }
    },
  };
}
