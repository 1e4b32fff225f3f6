import { describe, expect, it } from 'vitest';
import { parseViews, placeOf, viewHref } from './saved-views.ts';

describe('a saved view', () => {
  it.each(['#/c/a%2Fb/streams', '#/c/a%2Fb/streams/APP/x%3Fy?filter=a+%26+b&sort=-bytes'])('opens %s again', (href) => {
    expect(viewHref('a/b', { name: '', place: placeOf(href) })).toBe(href);
  });
  it('keeps neither an open action nor an open incident', () => {
    expect(placeOf('#/c/C1/streams/APP/S?action=purge&incident=x&domain=hub')).toBe('streams/APP/S?domain=hub');
  });
  it('survives damage to its neighbours', () => {
    expect(parseViews('[7,{"name":"a","place":"lag"},{"name":"b"}]')).toEqual([{ name: 'a', place: 'lag' }]);
    for (const stored of [null, '{', '{}']) expect(parseViews(stored)).toEqual([]);
  });
});
