import { API } from 'typescript/sync';
import { afterAll, describe, expect, it } from 'vitest';
import { checkMessages } from './check.ts';

const compiler = new API();
afterAll(() => compiler.close());

const english = { 'a:title': 'Streams', 'a:lag_one': '{{count}} entry', 'a:lag_other': '{{count}} entries' };
const chinese = { 'a:title': '流', 'a:lag_other': '{{count}} 个条目' };

/** The problems found in a small, valid sample app after the given changes. `undefined` removes a message. */
function problems({ en = {}, zh = {}, code = '' } = {}) {
  const catalogue = (messages: Record<string, string | undefined>) =>
    new Map(Object.entries(messages).flatMap(([key, text]) => (text === undefined ? [] : [[key, text] as const])));
  return checkMessages(
    new Map([
      ['en', catalogue({ ...english, ...en })],
      ['zh-CN', catalogue({ ...chinese, ...zh })],
    ]),
    [
      compiler.createSourceFile('page.tsx', `function Page() { t('a:title'); t('a:lag', { count }); ${code} }`)
        .sourceFile,
    ],
  );
}

describe('the message check', () => {
  it.each([
    '',
    "joinFacts([t('a:title'), t('a:lag', { count })]);",
    "[t('a:title'), name].join('\\n');",
    "<p>{t('a:title')} · {name}</p>;",
    '<Kbd>Esc</Kbd>;',
    '<p>{value}&nbsp;{unit}</p>;',
    "const name = t('a:title'); names.map((name) => `${name}.`);",
  ])('accepts %j', (code) => {
    expect(problems({ code })).toEqual([]);
  });

  it.each([
    ["t('a:other');", 'no message a:other'],
    ['t(`a:kind.${kind}`);', 'no message a:kind.…'],
    ["t('a:lag', { entries });", 'no value for {{count}} of a:lag'],
    ["`${t('a:title')} ${name}`;", 'joined to other text'],
    ["t('a:title') + name;", 'joined to other text'],
    ["const parts = [name, ...(some ? [t('a:title')] : [])]; parts.join(', ');", 'joined to other text'],
    ["t('a:lag', { count, what: t('a:title') });", 'put into another one'],
    ["const what = some ? t('a:title') : ''; t('a:lag', { count, what });", 'put into another one'],
    ["<p>{count} {t('a:title')}</p>;", 'followed or preceded'],
    ['<p>No streams</p>;', 'outside the catalogues'],
    ['<button aria-label="Close" />;', 'outside the catalogues'],
  ])('reports %j', (code, problem) => {
    expect(problems({ code })).toEqual([expect.stringContaining(problem)]);
  });

  it('accepts wordings for the service, which count as used with their message', () => {
    const en = { 'a:title_service': 'All streams', 'a:lag_service_one': 'One', 'a:lag_service_other': '{{count}}' };
    expect(problems({ en, zh: { 'a:title_service': '全部流', 'a:lag_service_other': '{{count}} 个' } })).toEqual([]);
  });

  it.each([
    [{ en: { 'a:title_service': 'All streams' } }, 'zh-CN/a:title_service: missing'],
    [{ en: { 'a:old_service': 'Old' }, zh: { 'a:old_service': '旧' } }, 'a:old_service replaces no message'],
    [
      { en: { 'a:title_service': '{{name}}' }, zh: { 'a:title_service': '{{name}}' } },
      'no value for {{name}} of a:title',
    ],
    [{ en: { 'a:old': 'Old' }, zh: { 'a:old': '旧' } }, 'unused message a:old'],
    [{ zh: { 'a:title': undefined } }, 'zh-CN/a:title: missing'],
    [{ zh: { 'a:title': '' } }, 'zh-CN/a:title: missing'],
    [{ en: { 'a:lag_one': undefined } }, 'en/a:lag_one: missing'],
    [{ zh: { 'a:lag_one': '{{count}} 个条目' } }, 'zh-CN/a:lag_one: not needed'],
    [{ zh: { 'a:lag_other': '{{entries}} 个条目' } }, 'has placeholders {entries}, English has {count}'],
    [{ en: { 'a:title': 'No streams found' }, zh: { 'a:title': 'No streams found' } }, 'not translated'],
    [{ en: { 'a:title': ' since then' } }, 'en/a:title: a fragment'],
    [{ en: { 'a:title': 'Streams of' } }, 'en/a:title: a fragment'],
    [{ en: { 'a:title': 'Its only copy' } }, '"only copy" is not a term here; use: replica'],
    [{ zh: { 'a:title': '帐号' } }, 'use: 账户'],
  ])('reports %j', (change, problem) => {
    expect(problems(change)).toEqual([expect.stringContaining(problem)]);
  });
});
