import { expect, it } from 'vitest';
import { accountPrefix } from './requests.ts';

it.each(['A$$', 'A$&', "A$'", 'A$`'])('the prefix of the account %s contains its name unchanged', (account) => {
  expect(accountPrefix('js.{account}', account)).toEqual(['js', account]);
});
