import { expect, it } from 'vitest';
import { subjectTools } from '#state/live-subjects/use-tools.ts';
import { englishTranslator } from '#testing/messages.ts';
import { searchPalette } from './palette-search.ts';
import { subjectToolEntries, toolEntries } from './palette-tools.ts';

const t = await englishTranslator();

function found(query: string, offered = [...subjectTools]) {
  const tools = subjectToolEntries(t, 'C1', offered, query);
  const { shown } = searchPalette({ entries: toolEntries(t, 'C1', offered), actions: [], tools }, query, '', 10);
  return shown.map(({ href }) => decodeURIComponent(href.replace('#/c/C1/subject?tool=', '')));
}

it.each([
  ['subscribe', ['watch']],
  ['watch', ['watch']],
  ['request', ['request']],
  ['trace', ['trace']],
  ['a.b', ['watch&subject=a.b', 'request&subject=a.b', 'trace&subject=a.b']],
  ['a.>', ['watch&subject=a.>']],
  ['Sub A.*', ['watch&subject=A.*']],
  ['request ping', ['request&subject=ping']],
  ['trace a.*', []],
  ['purge a.b', []],
  ['orders', []],
])('“%s” finds %j', (query, hrefs) => {
  expect(found(query)).toEqual(hrefs);
});

it('offers only what the page may do', () => {
  expect([found('a.b', ['watch']), found('request', ['watch'])]).toEqual([['watch&subject=a.b'], []]);
});
