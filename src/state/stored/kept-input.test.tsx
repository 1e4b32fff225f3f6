// @vitest-environment jsdom
import { act, renderHook } from '@testing-library/react';
import * as v from 'valibot';
import { expect, it, vi } from 'vitest';
import { keepInput, keptInput, moveWithInput, reloadWithInput, useKeptState } from './kept-input.ts';

it('starts with the kept value only if it fits the schema', () => {
  keepInput('fits', 'typed');
  keepInput('of another build', { text: 'typed' });
  const first = (name: string) => renderHook(() => useKeptState(name, v.string(), () => '')).result.current[0];
  expect([first('fits'), first('of another build')]).toEqual(['typed', '']);
});

it('discards the input of a form that was closed', () => {
  const { result, unmount } = renderHook(() => useKeptState('form', v.string(), () => ''));
  act(() => result.current[1]('typed'));
  expect(keptInput('form', v.string())).toBe('typed');
  unmount();
  expect(keptInput('form', v.string())).toBeUndefined();
});

it('stores input only when the page ends after a click on Reload, and never the bytes of a file', () => {
  vi.stubGlobal('location', { reload: () => undefined });
  const stored = () => sessionStorage.getItem('conclave.input');
  keepInput('body', { file: new Uint8Array(3) });
  window.dispatchEvent(new Event('pagehide'));
  reloadWithInput();
  expect(stored()).toBeNull();
  window.dispatchEvent(new Event('pagehide'));
  expect(stored()).toContain('["body",{"file":null}]');
  sessionStorage.clear();
});

it('gives input only to a page of the cluster that it was typed for', async () => {
  const typedOn = async (pathname: string) => {
    vi.stubGlobal('location', { pathname });
    vi.resetModules();
    return (await import('./kept-input.ts')).keptInput('subject', v.string());
  };
  vi.stubGlobal('location', { replace: () => undefined });
  keepInput('subject', 'orders.new');
  moveWithInput(new URL('http://console.test/clusters/eu/'));
  window.dispatchEvent(new Event('pagehide'));
  expect([await typedOn('/clusters/us/'), await typedOn('/clusters/eu/index.html')]).toEqual([undefined, 'orders.new']);
  sessionStorage.clear();
});
