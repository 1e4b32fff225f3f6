import { expect, it } from 'vitest';
import { FakeLink, settle } from '#testing/fakes/fake-link.ts';
import { LinkSubscriptions } from './link-subscriptions.ts';
import { anyTail, subject } from './subject.ts';

function subscribed(limit = Infinity) {
  const link = new FakeLink();
  link.limit = limit;
  let inboxes = 0;
  const all = new LinkSubscriptions(link, () => subject('_INBOX', String((inboxes += 1))));
  const heard: string[] = [];
  const add = (...tokens: string[]) => {
    const name = tokens.join('.');
    const handler = { message: () => void heard.push(name), denied: () => void heard.push(`denied ${name}`) };
    return all.add(subject(...tokens, anyTail), handler);
  };
  return { link, all, heard, add, held: () => [...link.subscriptions.keys()] };
}

it('serves narrower subjects from a wider subscription, and gives them their own when that ends', () => {
  const { link, heard, add, held } = subscribed();
  const endWide = add('a');
  [add('a', 'b'), add('a', 'c'), add('a', 'c')].at(-1)?.();
  expect(held()).toEqual(['a.>']);
  link.deliver('a.>', '', { subject: 'a.c.x' });
  expect(heard).toEqual(['a', 'a.c']);
  endWide();
  expect(held()).toEqual(['a.b.>', 'a.c.>']);
});

it('tries the narrower subjects if the wider one is denied', () => {
  const { link, heard, add, held } = subscribed();
  add('a');
  add('a', 'b');
  link.subscriptions.get('a.>')?.denied();
  expect([heard, held()]).toEqual([['denied a'], ['a.b.>']]);
});

it.each([
  { limit: 1, kept: 0 },
  { limit: 5, kept: 2 },
  { limit: 8, kept: 5 },
  { limit: 9, kept: 6 },
])('keeps the first $kept of six under a limit of $limit, so that three are free', async ({ limit, kept }) => {
  const { all, add, held } = subscribed(limit);
  const names = ['a', 'b', 'c', 'd', 'e', 'f'];
  for (const name of names) add(name);
  await settle();
  await settle();
  const subjects = names.map((name) => `${name}.>`);
  expect([held(), all.givenUp.toSorted()]).toEqual([subjects.slice(0, kept), subjects.slice(kept)]);
});

it('asks for no more once it knows the limit, until another ends', async () => {
  const { all, add, held } = subscribed(4);
  const end = add('a');
  add('b');
  await settle();
  await settle();
  add('c');
  expect(held()).toEqual(['a.>']);
  end();
  expect([held(), all.givenUp]).toEqual([['b.>'], ['c.>']]);
});
