import { expect, it } from 'vitest';
import { streamConfig } from '../../testing/builders';
import { englishTranslator } from '../../testing/messages';
import { describeStreamLimits } from './limit-text';

it('lists every limit of a stream, and shows "none" only if it has no limits', async () => {
  const t = await englishTranslator();
  const plain = streamConfig({ name: 'S', replicas: 1 });
  expect(describeStreamLimits(t, plain)).toBe('none');
  expect(describeStreamLimits(t, { ...plain, maxMessagesPerSubject: 1 })).toBe('1 message per subject');
  expect(describeStreamLimits(t, { ...plain, maxMessages: 5_000, maxConsumers: 1 })).toBe('5,000 messages, 1 consumer');
  expect(describeStreamLimits(t, { ...plain, maxMessageSize: 1024 })).toBe('1.00 KiB per message');
  const all = {
    ...{ maxMessages: 5_000, maxMessagesPerSubject: 1, maxBytes: 1024, maxMessageSize: 512, maxAge: 60_000 },
    ...{ maxConsumers: 5, consumerMaxAckPending: 50, consumerMaxIdle: 60_000 },
  };
  expect(describeStreamLimits(t, { ...plain, ...all }).split(', ')).toHaveLength(Object.keys(all).length);
});
