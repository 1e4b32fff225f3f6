import type { SourceFile } from 'typescript/ast';
import type { Messages } from './catalogues.ts';
import { fragmentsInCatalogue, fragmentsInCode } from './fragments.ts';
import { incompleteTranslation } from './translations.ts';
import { wrongUses } from './uses.ts';
import { bannedWords } from './vocabulary.ts';

/**
 * @param catalogues by language
 * @returns one line for each problem
 */
export function checkMessages(catalogues: ReadonlyMap<string, Messages>, sources: readonly SourceFile[]): string[] {
  const english = catalogues.get('en') ?? new Map<string, string>();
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
