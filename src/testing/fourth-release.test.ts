import { join } from 'node:path';
import { describe, expect, expectTypeOf, it, onTestFinished, vi } from 'vitest';
import { scripts } from '../../package.json';
import type { OperationKind } from '#domain/actions/audit/operation.ts';
import type { NotVerifiedReason } from '#domain/actions/commands/command.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import { conclaveCodes } from '#domain/cluster/diagnosis/conclave/codes.ts';
import { metaCodes } from '#domain/cluster/diagnosis/meta/codes.ts';
import { replicaCodes } from '#domain/cluster/diagnosis/replicas/codes.ts';
import { serverCodes } from '#domain/cluster/diagnosis/servers/codes.ts';
import { workCodes } from '#domain/cluster/diagnosis/work/codes.ts';
import type { Loss } from '#domain/cluster/losses/loss.ts';
import type { ResendAttempt } from '#domain/failures/tracked-message.ts';
import type { Handover, HandoverStep, HandoverError } from '#domain/handovers/handover.ts';
import { readConfig } from '#domain/session/installation/config.ts';
import { thresholdTable } from '#domain/session/installation/thresholds.ts';
import { ok } from '#lib/result.ts';
import { browserTokens } from '#service/access/secrets.ts';
import { readCommandLine } from '#service/command-line.ts';
import { readHandovers, readOrigins } from '#service/handovers/saved.ts';
import type { IdentityProvider } from '#service/oidc/provider.ts';
import { ProviderSessions } from '#service/oidc/provider-sessions.ts';
import { documentOf, releasedPath, soonAfter } from './fourth-release.ts';
import names from './fourth-release/names.json';
import secrets from './fourth-release/secrets.json';
import { recordingTerminal } from './monitored-cluster.ts';
import { copyOfRelease } from './released-service.ts';

interface Today {
  RefusalReason: RefusalReason;
  NotVerifiedReason: NotVerifiedReason;
  OperationKind: OperationKind;
  HandoverStep: HandoverStep['name'];
  HandoverState: Handover['state'];
  HandoverError: HandoverError['kind'];
  ResendOutcome: ResendAttempt['outcome'];
  LossCode: Loss['code'];
  LossCause: Loss['cause'];
}

type Types = typeof names.types;
type Gone = { [Type in keyof Types]: `${Type} ${Exclude<keyof Types[Type] & string, Today[Type]>}` }[keyof Types];

describe('every name from the fourth release still exists', () => {
  it('in stored records (the type check fails here and shows the missing name)', () => {
    expectTypeOf<never>().toEqualTypeOf<Gone>();
  });

  it.each([
    ['scripts', Object.keys(scripts)],
    ['findingCodes', [conclaveCodes, metaCodes, replicaCodes, serverCodes, workCodes].flat()],
    ['thresholds', Object.keys(thresholdTable)],
  ] as const)('%s', (kind, today) => {
    expect(today).toEqual(expect.arrayContaining(names[kind]));
  });

  it('options and settings', () => {
    expect(names.commands.filter((line) => !readCommandLine(line.split(' ')).ok)).toEqual([]);
    const file = new TextEncoder().encode(JSON.stringify(names.config));
    expect(readConfig(file)).toMatchObject({ config: names.config, faults: [] });
  });
});

it('the unfinished handovers and the notes on origins of the fourth release are read whole', () => {
  // A conversion now ends by keeping the previous stream.
  const saved = (documentOf('handovers') as readonly Handover[]).map((one) =>
    one.kind === 'convert' ? { ...one, steps: one.steps.with(-1, { ...one.steps.at(-1)!, name: 'keep' }) } : one,
  );
  expect(readHandovers(documentOf('handovers'))).toMatchObject(saved);
  expect([...readOrigins(documentOf('origins'))]).toMatchObject(documentOf('origins'));
});

it('a single sign-on of the fourth release is confirmed with its stored tokens and claims', async () => {
  const folder = copyOfRelease(releasedPath(''), soonAfter);
  // By now the provider's last word is too old, so the person is let in only after it has been asked.
  vi.useFakeTimers({ toFake: ['Date'], now: soonAfter.getTime() + 3_600_000 });
  onTestFinished(() => void vi.useRealTimers());
  const { issuer, clientId, accessToken, refreshToken } = secrets.provider;
  const person = { name: 'ann', groups: ['ops'] };
  const refresh = (tokens: object) => Promise.resolve(ok({ tokens }));
  const identify = vi.fn(() => Promise.resolve(ok({ person })));
  const provider = { refresh, identify } as unknown as IdentityProvider;
  const cookies = browserTokens(join(folder, 'state'));
  const sessions = new ProviderSessions(`${issuer}/ ${clientId}`, provider, cookies, recordingTerminal().terminal);

  expect(await sessions.personOf(secrets.cookie)).toEqual(ok(person));
  expect(identify.mock.calls).toMatchObject([
    [{ tokens: { subject: 'ann', accessToken, refreshToken } }, { claims: { oid: 'ann', roles: ['ops'] } }],
  ]);
});
