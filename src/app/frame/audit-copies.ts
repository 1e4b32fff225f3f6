import { subjectOf } from '#domain/actions/commands/subject.ts';
import { randomId } from '#lib/random-id.ts';
import type { AuditEvent } from '#sdk/protocol.ts';
import type { ActionWatcher } from '#state/actions/own-actions.ts';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { currentTime } from '#ui/use-now.ts';
import type { Send } from './host-link.ts';

/** Sends the host each action of this frame twice: as it starts, and with its outcome. Never its configuration or data. */
export function auditCopier(client: EngineClient, send: Send): ActionWatcher {
  return (command, ending) => {
    const { person, status } = client.state.getState();
    const { account, names } = subjectOf(command);
    const action = {
      v: 1,
      id: randomId(),
      actor: person?.name ?? status?.identity?.userName ?? status?.identity?.user ?? '',
      cluster: client.rows('cluster').listing.getState().rows[0]?.name ?? '',
      action: command.kind,
      target: [...(account === null ? [] : [account]), ...names].join('/'),
    } as const;
    const copy = (step: Pick<AuditEvent, 'phase' | 'outcome'>) =>
      send('audit', { event: { ...action, ts: currentTime(), ...step } });
    copy({ phase: 'intent' });
    void ending.then((ended) => {
      const outcome = ended.ok ? ended.value.kind : ended.error.code;
      copy({ phase: outcome === 'aborted' ? 'aborted' : 'result', outcome });
    });
  };
}
