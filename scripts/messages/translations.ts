/** Every language has every English message, with the same placeholders and with the plural forms that it needs. */
import { placeholdersOf, stemOf, type Messages } from './catalogues.ts';

export function incompleteTranslation(english: Messages, language: string, messages: Messages) {
  const forms = new Intl.PluralRules(language).resolvedOptions().pluralCategories;
  const expected = new Set(
    [...english.keys()].flatMap((key) =>
      key === stemOf(key) || key.endsWith('_zero') ? [key] : forms.map((form) => `${stemOf(key)}_${form}`),
    ),
  );
  const original = placeholdersOf(english);
  const listed = (names: Set<string>) => [...names].sort().join(', ');
  return [
    ...[...expected].filter((key) => !messages.get(key)).map((key) => `${key}: missing`),
    ...[...messages.keys()].filter((key) => !expected.has(key)).map((key) => `${key}: not needed`),
    ...[...placeholdersOf(messages)].flatMap(([key, names]) => {
      const wanted = listed(original.get(key) ?? names);
      return listed(names) === wanted ? [] : [`${key}: has placeholders {${listed(names)}}, English has {${wanted}}`];
    }),
    ...[...messages]
      .filter(([key, text]) => isUntranslated(language, text, english.get(key)))
      .map(([key]) => `${key}: not translated`),
  ];
}

/** Names and keywords may stay in English, but three consecutive words of prose may not. */
function isUntranslated(language: string, text: string, original: string | undefined) {
  return language !== 'en' && text === original && /\b[A-Za-z][a-z]+ [a-z]+ [a-z]+\b/.test(text);
}
