import { markupTexts } from '#testing/markup-texts.ts';
import { markupCases } from '#e2e/markup/cases.ts';
import { test } from '#e2e/support/test.ts';

const kinds = Object.values(markupTexts);
const all = kinds.flat();

/**
 * What servers report takes a cluster and a service for each text, so a run tries one text of each kind there, and the next
 * day's run the next one. `CONCLAVE_MARKUP_TURN` repeats a turn, or with `all` takes every text.
 */
const turn = process.env['CONCLAVE_MARKUP_TURN'] ?? String(Math.floor(Date.now() / 86_400_000));
if (!/^(all|\d+)$/.test(turn)) throw new Error('CONCLAVE_MARKUP_TURN must be a number or "all"');
const reported = turn === 'all' ? all : kinds.map((texts) => texts[Number(turn) % texts.length]!);

test.beforeAll(() => console.log(`CONCLAVE_MARKUP_TURN=${turn}`));
markupCases({ reported, stored: all, listed: all, connect: all, clusters: all });
