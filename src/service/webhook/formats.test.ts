import { expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { formatMessage, webhookFormats } from './formats.ts';
import { messageOf } from './message.ts';
import { Reports } from './reports.ts';

function bodies(label: string | null): readonly string[] {
  const reports = new Reports({ url: () => 'http://console.test', tag: { id: 'eu', label }, targetName: 'sys' });
  const message = messageOf('1', 'test', reports.test(at(0), { key: 'C1', name: 'C1' }, 'ada'));
  return webhookFormats.map((format) => formatMessage(format, message, at(0)));
}

it('names the label and links to its path only if the service has several clusters', () => {
  const [json, alertmanager, slack] = bodies('eu');
  for (const body of [json, alertmanager]) expect(body).toContain('"cluster":"C1","context":"eu"');
  expect(slack).toContain('eu (C1): ');
  for (const body of bodies('eu')) expect(body).toContain('http://console.test/clusters/eu/#/c/C1/overview');
  for (const body of bodies(null)) expect(body).not.toMatch(/context|\beu\b/);
});
