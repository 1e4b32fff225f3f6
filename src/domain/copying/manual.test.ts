import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { consumerFields, type ConsumerField } from '#domain/config/consumer/fields.ts';
import { streamFields, type StreamField } from '#domain/config/stream/fields.ts';
import { headerTreatments } from './headers.ts';
import { consumerTreatments, copyWays, streamTreatments, type Treatment } from './settings.ts';

const words = { kept: 'Kept', translated: 'Replaced', dropped: 'Left out', refused: '**Refused**' };

/** Names that are treated alike share a row. */
function rowsOf(treated: readonly (readonly [string, readonly Treatment[]])[]): string {
  const groups = Map.groupBy(treated, ([, treatments]) => treatments.map((one) => words[one]).join(' | '));
  const rows = [...groups].map(([cells, group]) => `| ${group.map(([name]) => `\`${name}\``).join(' ')} | ${cells} |`);
  return ['--- |', ...rows, '\n'].join('\n').slice(0, -1);
}

const tables = {
  streams: (Object.keys(streamFields) as StreamField[]).map(
    (field) => [streamFields[field].wire, copyWays.map((way) => streamTreatments[field][way])] as const,
  ),
  consumers: (Object.keys(consumerFields) as ConsumerField[]).map(
    (field) => [consumerFields[field].wire, [consumerTreatments[field]]] as const,
  ),
  headers: Object.entries(headerTreatments).map(([name, { mirror, publish }]) => [name, [mirror, publish]] as const),
};

it.for(Object.entries(tables))('the manual says what a copy does with %s', ([, treated]) => {
  const page = readFileSync(new URL('../../../docs/reference/copies.md', import.meta.url), 'utf8');
  expect(page).toContain(rowsOf(treated));
});
