import { beforeAll, expect, it } from 'vitest';
import { streamName } from '#domain/base/ids.ts';
import { streamConfig, streamFields } from '#domain/config/stream/fields.ts';
import { validateStream } from '#domain/config/stream/validate.ts';
import { source } from '#testing/asset-config/sources.ts';
import { englishTranslator } from '#testing/messages.ts';
import type { Translate } from '#ui/translate.ts';
import { streamFormTexts } from '#flows/wizard/stream/stream-form-text.ts';
import { shownProblems } from './problems.ts';

let t: Translate;
beforeAll(async () => {
  t = await englishTranslator();
});

it('a subject that overlaps seven streams is reported as one problem', () => {
  const names = ['A', 'B', 'C', 'D', 'E', 'F', 'G'];
  const streams = names.map((name) => ({
    name: streamName(name),
    config: streamConfig({ name, subjects: [`taken.${name}`] }),
  }));
  const config = streamConfig({ name: 'S', subjects: ['free', 'taken.>'] });
  const found = validateStream(config, { version: null, streams, limits: null, room: null, edited: null });
  const [problem, ...others] = shownProblems(t, streamFields, streamFormTexts(t), [], found);
  expect(others).toEqual([]);
  expect(problem).toMatchObject({ paths: ['subjects.1'], code: 10065 });
  expect(problem?.text).toContain('with stream A (');
  expect(problem?.text).toContain('6 more problems like this.');
});

// Rows with a duplicate ID are rendered again on each keystroke, and the old ones remain.
it('a size that two sources exceed is also reported as one problem', () => {
  const sources = ['A', 'B'].map((name) => source({ name }));
  const streams = sources.map(({ name }) => ({
    name: streamName(name),
    config: streamConfig({ name, maxMsgSize: 2048 }),
  }));
  const config = streamConfig({ name: 'S', maxMsgSize: 1024, sources });
  const found = validateStream(config, { version: null, streams, limits: null, room: null, edited: null });
  expect(shownProblems(t, streamFields, streamFormTexts(t), [], found)).toMatchObject([
    { id: 'maxMsgSize sourceMessageSize', paths: ['maxMsgSize', 'sources.0.name', 'sources.1.name'] },
  ]);
});
