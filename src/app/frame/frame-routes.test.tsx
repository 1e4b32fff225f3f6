// @vitest-environment jsdom
import { createMemoryHistory } from '@tanstack/react-router';
import { expect, test } from 'vitest';
import { makeRouter } from '#app/router.tsx';
import { knownRoute } from './frame-routes.ts';

const router = makeRouter(() => null, createMemoryHistory());

test.each([
  ['/', '/overview'],
  ['/streams/', '/streams'],
  ['/streams?filter=a/../b', '/streams?filter=a/../b'],
  ['/streams/ORDERS/订单', '/streams/ORDERS/%E8%AE%A2%E5%8D%95'],
  ['/kv/ORDERS/a%2Fb', '/kv/ORDERS/a%2Fb'],
])('%s is the route %s', (route, known) => {
  expect(knownRoute(router, route)).toBe(known);
});

test.each([
  '',
  'streams',
  '/connect',
  '/c/C1/streams',
  '/streams/ORDERS',
  '/streams#x',
  '/x/../streams',
  '/x/%2E%2e/streams',
  '//other.example/streams',
  '/\\other.example/streams',
  '/\t/other.example/streams',
  'https://other.example/streams',
  '/streams/ORDERS/%E0%A4%A',
])('%j is no route', (route) => {
  expect(knownRoute(router, route)).toBeNull();
});
