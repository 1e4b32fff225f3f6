// @ts-check
/** Checks the message catalogues against each other, against the glossary, and against the code that uses them. */
import { readCatalogues } from './messages/catalogues.mjs';
import { checkMessages } from './messages/check.mjs';
import { readSources } from './messages/sources.mjs';
import { root } from './setup/run.mjs';

const catalogues = readCatalogues(`${root}/src/text/catalogues`);
const problems = checkMessages(catalogues, readSources(root));

console.log([...catalogues].map(([language, messages]) => `${language}: ${messages.size} messages`).join(', '));
for (const problem of problems) console.error(problem);
process.exitCode = problems.length === 0 ? 0 : 1;
