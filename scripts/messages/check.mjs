// @ts-check
import { fragmentsInCatalogue, fragmentsInCode } from './fragments.mjs';
import { incompleteTranslation } from './translations.mjs';
import { wrongUses } from './uses.mjs';
import { bannedWords } from './vocabulary.mjs';

/**
 * @param {ReadonlyMap<string, import('./catalogues.mjs').Messages>} catalogues by language
 * @param {readonly import('typescript').SourceFile[]} sources
 * @returns {string[]} one line for each problem
 */
export function checkMessages(catalogues, sources) {
  const english = catalogues.get('en') ?? new Map();
  return [
    ...wrongUses(english, sources),
    ...sources.flatMap(fragmentsInCode),
    ...[...catalogues].flatMap(([language, messages]) =>
      [
        ...incompleteTranslation(english, language, messages),
        ...fragmentsInCatalogue(messages),
        ...bannedWords(language, messages),
      ].map((problem) => `${language}/${problem}`),
    ),
  ];
}
