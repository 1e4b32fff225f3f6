import { expect, test } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import { serverSubject } from '#domain/cluster/diagnosis/subjects.ts';
import { aFinding, anIncident, aStream } from '#testing/incidents.ts';
import { englishTranslator } from '#testing/messages.ts';
import { incidentMarkdown } from './incident-markdown.ts';

const context = { cluster: 'C1', now: 120_000, isLive: true, url: 'https://console.test/#/x', hasSteps: true };

async function summaryOf(stream: string) {
  const values = { routes: 'open', witnesses: 4, meshed: 1 };
  const incident = anIncident(
    aFinding({ code: 'serverSilent', subjects: [serverSubject(serverName('n3'))], values }),
    aFinding({ code: 'streamUnreachable', subjects: [aStream(stream), aStream('B')] }),
  );
  return incidentMarkdown(await englishTranslator(), incident, context);
}

test('a summary has the names, the cause, the steps, the recovery and the link', async () => {
  const lines = (await summaryOf('A')).split('\n');
  expect(lines[0]).toBe('**n3 is not responding**');
  expect(lines).toContain('- 2 streams are unavailable: APP / A, APP / B');
  expect(lines).toContain('- The process is frozen');
  expect(lines).toContain('1. Check the process on n3.');
  expect(lines).toContain('- [ ] APP / A and APP / B available: 0/2');
  expect(lines.at(-1)).toBe('<https://console.test/#/x>');
});

test('names stay text in a summary', async () => {
  expect(await summaryOf('PROD_ORDERS')).toContain('APP / `PROD_ORDERS`, APP / B');
  expect(await summaryOf('![a](https://x)<b>_@all')).toContain(String.raw`!\[a\](https\://x)\<b\>\_\@all`);
});
