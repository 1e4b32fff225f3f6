import { expect, it } from 'vitest';
import { englishTranslator } from '#testing/messages.ts';
import { describeAckPolicy, describeDeliverPolicy, describeReplicas } from './consumer-text.ts';

const t = await englishTranslator();

it('names a reported policy as the wizard does, and shows an unknown one as reported', () => {
  expect(describeDeliverPolicy(t, 'by_start_sequence')).toBe(
    t('consumer-fields:option.deliverPolicy.by_start_sequence'),
  );
  expect(describeAckPolicy(t, 'flow_control')).toBe(t('consumer-fields:option.ackPolicy.flow_control'));
  expect(describeDeliverPolicy(t, 'by_magic')).toBe('by_magic');
  expect(describeAckPolicy(t, 'by_magic')).toBe('by_magic');
});

it('does not claim that an ephemeral consumer has as many replicas as its stream', () => {
  expect(describeReplicas(t, { replicas: 0, durableName: 'billing' })).toBe('same as the stream');
  expect(describeReplicas(t, { replicas: 0, durableName: '' })).toBe('server default');
  expect(describeReplicas(t, { replicas: 3, durableName: '' })).toBe('3');
});
