import { expect, it } from 'vitest';
import { streamConfig } from '#testing/builders.ts';
import { roomInStream } from './api-echo.ts';
import type { StreamModel } from './cluster-model.ts';

it('a limit per subject leaves room while the messages are spread over many subjects', () => {
  const config = { ...streamConfig({ name: 'S', replicas: 1 }), maxMessagesPerSubject: 1000 };
  const roomWith = (subjects: number) =>
    roomInStream({ config, state: { messages: 950, bytes: 0, subjects } } as StreamModel);
  expect([roomWith(1) > 0, roomWith(300) > 0]).toEqual([false, true]);
});
