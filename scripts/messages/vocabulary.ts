/** Words that have no correct use in the interface, each with the term of `docs/internals/glossary.md` to use instead. */

import type { Messages } from './catalogues.ts';

const banned: Readonly<Record<string, readonly (readonly [RegExp, string])[]>> = {
  en: [
    [/\b(copies of|(only|single|one|dead|no|each|every|its) copy|(\d|its|all|the|their|of) copies)\b/i, 'replica'],
    [/\bmembers?\b/i, 'peer'],
    [/\b(un)?heard\b|\bhears?\b/i, 'seen'],
    [/\b(told|said)\b/i, 'reported'],
    [/\bsilent\b/i, 'not responding'],
    [/\banswer(s|ed|ing)?\b/i, 'respond, response'],
    [/\bled by\b/i, 'leader'],
    [/\b(nobody|somebody)\b/i, 'a noun: no server, another client'],
    [/\banew\b/i, 'again'],
    [/\bat last\b/i, 'when last reported'],
    [/\bby itself\b/i, 'automatically'],
    [/\bfor good\b/i, 'permanently'],
    [/\bgo(es)? on\b/i, 'continue'],
    [/\btak(e|es|en|ing) out\b/i, 'decommission'],
    [/\btak(e|es|en|ing) back\b/i, 'cancel'],
    [/\bnot known\b/i, 'unknown'],
    [/\bpicture\b/i, 'data'],
    [/\bjournal\b/i, 'audit log'],
    [/\blog-?ins?\b|\blog(ged)? (in|out) (again|to|as|with)\b/i, 'user, credentials, sign in'],
    [/\bpieces?\b/i, 'chunk'],
    [/\bengine\b/i, 'background worker'],
    [/\bprocessor\b/i, 'CPU'],
    [/\back pending\b(?<!max ack pending)/i, 'outstanding acks'],
  ],
  'zh-CN': [
    [/帐户|[账帐]号/, '账户'],
    [/叶节点/, '叶子节点'],
    [/主节点|从节点/, '领导者, 追随者'],
    [/跟随者/, '追随者'],
    [/仲裁/, '法定人数'],
    [/凭证/, '凭据'],
    [/元组/, '元数据组'],
    [/拷贝/, '副本'],
  ],
};

export function bannedWords(language: string, messages: Messages) {
  return [...messages].flatMap(([key, text]) =>
    (banned[language] ?? []).flatMap(([pattern, term]) => {
      const found = pattern.exec(text.replaceAll(/\{\{.*?\}\}/g, '0'));
      return found === null ? [] : [`${key}: "${found[0]}" is not a term here; use: ${term}`];
    }),
  );
}
