/** Checks the message catalogues against each other, against the glossary, and against the code that uses them. */
import { API } from 'typescript/sync';
import { readCatalogues } from './messages/catalogues.ts';
import { checkMessages } from './messages/check.ts';
import { readSources } from './messages/sources.ts';

using compiler = new API();
const catalogues = await readCatalogues();
const problems = checkMessages(catalogues, readSources(compiler));

console.log([...catalogues].map(([language, messages]) => `${language}: ${messages.size} messages`).join(', '));
for (const problem of problems) console.error(problem);
process.exitCode = problems.length === 0 ? 0 : 1;
