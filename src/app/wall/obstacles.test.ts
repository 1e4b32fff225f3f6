import { expect, it } from 'vitest';
import { englishTranslator } from '#testing/messages.ts';
import { problemText } from './obstacles.tsx';

it.each([
  ['portClosed', null, 'Nothing listens at the server’s address'],
  ['timedOut', null, 'The server did not respond in time'],
  ['timedOut', 'nats://n1:4222', 'nats://n1:4222'],
  ['credentialsNotYetValid', null, 'These credentials are not valid yet'],
] as const)('the cause %s with the URL %s reads "%s"', async (cause, url, text) => {
  expect(problemText(await englishTranslator(), { code: 'unreachable', cause, url, detail: null })).toContain(text);
});
