import { describe, expect, test } from 'vitest';
import { askUntilAnswered, mayPass } from './ask.ts';

const natsError = (code: string, apiError?: object) => Object.assign(new Error(code), { code, api_error: apiError });

describe('transient errors', () => {
  test.each([
    ['no reply in time', natsError('TIMEOUT')],
    ['no responders', natsError('503')],
    ['no room for the replicas yet', natsError('400', { code: 400, err_code: 10005 })],
    ['a stream that the meta leader does not know yet', natsError('404', { code: 404, err_code: 10059 })],
    ['no meta leader yet', natsError('503', { code: 503, err_code: 10008 })],
  ])('%s', (_, error) => expect(mayPass(error)).toBe(true));

  test.each([
    ['a name that is in use', natsError('400', { code: 400, err_code: 10058 })],
    ['rejected credentials', natsError('AUTHORIZATION_VIOLATION')],
    ['a bug', new TypeError('x is not a function')],
    ['nothing', undefined],
  ])('not %s', (_, error) => expect(mayPass(error)).toBe(false));
});

/** @param answers one per attempt */
function asked(answers: readonly (string | Error)[]) {
  let times = 0;
  const ask = () => {
    const answer = answers[times++] ?? '';
    return answer instanceof Error ? Promise.reject(answer) : Promise.resolve(answer);
  };
  return { ask, times: () => times };
}

describe('retrying until there is a response', () => {
  test('retries transient errors and returns the first response', async () => {
    const { ask, times } = asked([natsError('503'), natsError('TIMEOUT'), 'made']);
    expect(await askUntilAnswered('a stream', ask)).toBe('made');
    expect(times()).toBe(3);
  });

  test('accepts an empty response', async () => {
    const { ask, times } = asked(['']);
    expect(await askUntilAnswered('a stream', ask)).toBe('');
    expect(times()).toBe(1);
  });

  test('throws a permanent error immediately', async () => {
    const refusal = natsError('400', { code: 400, err_code: 10058 });
    const { ask, times } = asked([refusal, 'made']);
    await expect(askUntilAnswered('a stream', ask)).rejects.toBe(refusal);
    expect(times()).toBe(1);
  });

  test('reports the request and the last error on timeout', async () => {
    const last = natsError('503');
    const { ask } = asked([last]);
    await expect(askUntilAnswered('a stream', () => ask().then(() => Promise.reject(last)), 0)).rejects.toMatchObject({
      message: expect.stringContaining('a stream') as string,
      cause: last,
    });
  });
});
