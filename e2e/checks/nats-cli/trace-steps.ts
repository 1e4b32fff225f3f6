/** The steps of a trace as the page draws them and as `nats trace` prints them, in one form: `server: words`. */
import type { Page } from '@playwright/test';

const stepOf = (server: string, words: readonly (string | undefined)[]) =>
  `${server}: ${words.filter(Boolean).join(' ')}`;

export async function drawnSteps(page: Page): Promise<string[]> {
  const steps = await page.getByTestId('trace-step').evaluateAll((all) =>
    all.map((step) => ({
      server: step.closest<HTMLElement>('[data-server]')!.dataset['server']!,
      words: (step as HTMLElement).innerText.split(/[\s,·]+/),
      next: step.parentElement!.querySelector<HTMLElement>('[data-server]')?.dataset['server'],
    })),
  );
  return steps.map(({ server, words, next }) => stepOf(server, [...words, next])).sort();
}

/** The CLI's word for each step, and the page's. */
const labels = {
  Mapping: 'Mapping',
  'Stream Export': 'Stream import',
  'Service Import': 'Service import',
  JetStream: 'Stream',
  Client: 'Subscriber',
  Router: 'Route',
  Gateway: 'Gateway',
  Leafnode: 'Leaf node connection',
} as const;

/** The CLI indents by four spaces for each server, and by four more for a line without an arrow. */
export function printedSteps(lines: readonly string[]): string[] {
  const end = lines.findIndex((line) => line.startsWith('Legend:'));
  const form = new RegExp(`^( *)(\\S{3} )?(${Object.keys(labels).join('|')})(?: "(.+?)")?`);
  const servers: string[] = [];
  const steps: string[] = [];
  for (const line of lines.slice(1, end)) {
    const [, indent = '', arrow, kind, name] = form.exec(line) ?? [];
    if (kind === undefined) throw new Error(`not a step of nats trace: ${line}`);
    const field = (key: string) => new RegExp(` ${key}:"(.+?)"`).exec(line)?.[1];
    const arrivesAt = field('server');
    if (arrivesAt !== undefined) {
      servers[indent.length / 4] = arrivesAt;
      continue;
    }
    const server = servers[indent.length / 4 - (arrow === undefined ? 1 : 0)]!;
    const [account, queue] = [field('account'), field('queue')];
    const what = [labels[kind as keyof typeof labels], name ?? field('stream'), field('subject') ?? field('to')];
    steps.push(stepOf(server, [...what, account && `account ${account}`, queue && `queue group ${queue}`]));
  }
  return steps.sort();
}
