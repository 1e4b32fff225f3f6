import { expect, it } from 'vitest';
import { conversionSteps, failoverSteps } from '#domain/handovers/course.ts';
import { englishTranslator } from '#testing/messages.ts';
import { describeTrouble } from './trouble-text.ts';

const steps = conversionSteps('mirror', 2);
const secondCopy = steps.findLastIndex(({ name }) => name === 'verify');
const conversion = { kind: 'convert', steps, step: 1, isReturning: false, streams: { from: 'A', to: 'B' } } as const;

it.for([
  { run: conversion, advice: 'Cancel this run, and start again.' },
  { run: { ...conversion, step: secondCopy }, advice: 'Return to the old settings' },
  { run: { ...conversion, step: secondCopy, isReturning: true }, advice: 'To finish by hand, give up this run.' },
  { run: { ...conversion, kind: 'failOver', steps: failoverSteps(true) }, advice: 'A has restarted' },
] as const)('says "$advice" about a copy that differs', async ({ run, advice }) => {
  const text = describeTrouble(await englishTranslator(), { kind: 'differs', sequence: 1200 }, run);
  expect(text).toContain(advice);
  expect(text).toContain('sequence 1200');
});
