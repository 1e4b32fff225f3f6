import { expect, it } from 'vitest';
import { contract, isDeclared, ruleOf, type Operation } from '#contract/contract.ts';
import { judgeBodies } from './intruded-operations.ts';
import { operationCases } from './operations.ts';

/** The rounds of actions and handovers play these. */
const inRounds: readonly Operation[] = ['runCommand', 'startHandover', 'controlHandover'];

/** These change what Conclave itself keeps, or only read, and are in the audit log all the same. */
const ofNoStream: readonly Operation[] = [
  ...(['connectAccount', 'disconnectAccount', 'raiseEchoLimit', 'triage', 'editExpected', 'saveSchemas'] as const),
  ...(['dismissFailures', 'testWebhook', 'transferFiles', 'manageWalls', 'query:trace', 'query:messageLines'] as const),
  ...(['controlRun', 'noteMaintenance', 'takeStopGrant', 'returnStopGrant'] as const),
];

/** These need a stream that does not exist yet, or that they have created. */
const ofOwnStreams: readonly Operation[] = ['keepFailures', 'controlMove', 'query:freeRestoredName'];

it('the intruder meets every operation of the contract that can change a stream', () => {
  const unaudited: readonly unknown[] = [undefined, 'readsOnly', 'ownSession', 'printed'];
  const changing = Object.keys(contract).filter((name) => isDeclared(name) && !unaudited.includes(ruleOf(name).audit));
  expect([...Object.keys(operationCases), ...inRounds, ...ofNoStream, ...ofOwnStreams].sort()).toEqual(changing.sort());
});

it.for([
  [{ claim: 'done', removes: ['a'], adds: ['new'], after: ['b', 'new'] }, []],
  [{ claim: 'open', removes: ['a'], after: [] }, ['lost: b']],
  [{ claim: 'done', removes: 2, act: 'recreate', after: [] }, ['lost: a, b']],
  [{ claim: 'done', removes: 1, after: [] }, ['lost: a, b']],
  [{ claim: 'done', adds: ['a'], after: ['a', 'b', 'a', 'a'] }, ['doubled: a, a, a']],
  [{ claim: 'done', adds: ['a'], after: ['a', 'b'] }, ['done, but not added: a']],
  [{ claim: 'done', removes: ['a'], after: ['a', 'b'] }, ['done, but not removed: a']],
  [{ claim: 'notSent', removes: ['a'], after: ['b'] }, ['not sent, but changed: b']],
] as const)('judges %j', ([story, breaches]) => {
  expect(judgeBodies({ act: 'write', written: ['a', 'b'], before: ['a', 'b'], ...story })).toEqual(breaches);
});
