import type { ScriptedServer } from '#testing/scripted-server/scripted-server.ts';
import type { Visit } from './visit.ts';
import { marked, textsOf } from './witness.ts';

/** The fields of each event. The first is the one to filter by. */
const events = [
  ['loginClient', 'loginUser', 'loginAddress', 'loginLanguage', 'loginReason'],
  ['eventStream', 'eventAccount', 'eventLibrary', 'changedField', 'changedFrom', 'changedTo'],
  ['eventConsumer', 'elected'],
  ['abandoned'],
] as const;

function publishEvents(server: ScriptedServer, text: string, index: number) {
  const as = (field: string) => marked(text, field);
  const timestamp = new Date().toISOString();
  let count = 0;
  const send = (subject: string, fields: object) =>
    server.publish({ subject, json: { id: `${String(index)}-${String((count += 1))}`, timestamp, ...fields } });
  const advise = (subject: string, type: string, fields: object) =>
    send(subject, { type: `io.nats.jetstream.advisory.v1.${type}`, ...fields });

  const { id } = server.cluster.nodes.get('n1')!;
  send(`$SYS.SERVER.${id}.CLIENT.AUTH.ERR`, {
    server: { name: 'n1', id, ver: server.cluster.version, time: timestamp },
    client: { name: as('loginClient'), user: as('loginUser'), host: as('loginAddress'), lang: as('loginLanguage') },
    reason: as('loginReason'),
  });

  const [ofSystem, ofAccount, stream] = ['$JS.EVENT.ADVISORY', 'APP.$JS.EVENT.ADVISORY', as('eventStream')];
  const client = { acc: as('eventAccount'), lang: 'go', ver: as('eventLibrary') };
  // The second update is compared with the first.
  for (const value of [as('changedFrom'), as('changedTo')]) {
    const config = { num_replicas: 1, metadata: { [as('changedField')]: value } };
    const response = JSON.stringify({ type: 'io.nats.jetstream.api.v1.stream_update_response', config });
    const subject = `$JS.API.STREAM.UPDATE.${stream}`;
    advise(`${ofAccount}.API`, 'api_audit', { subject, response, client });
    advise(`${ofAccount}.STREAM.UPDATED.x`, 'stream_action', { stream, action: 'modify' });
  }
  const failure = { stream: 'JOBS', consumer: 'worker', stream_seq: index + 1, reason: as('terminated') };
  advise(`${ofAccount}.CONSUMER.MSG_TERMINATED.JOBS.worker`, 'terminated', failure);
  const election = { account: 'APP', stream: 'JOBS', consumer: as('eventConsumer'), leader: as('elected') };
  advise(`${ofSystem}.CONSUMER.LEADER_ELECTED.JOBS.x`, 'consumer_leader_elected', election);
  const batch = { account: 'APP', stream: `S${String(index)}`, reason: as('abandoned') };
  advise(`${ofSystem}.STREAM.BATCH_ABANDONED.x`, 'stream_batch_abandoned', batch);
}

/** Shows the texts in advisories and refused logins. Any client of an account, or any stranger, can fill these. */
export async function showEvents({ witness, texts, server, main, go }: Visit) {
  texts.forEach((text, index) => publishEvents(server, text, index));
  const rows = textsOf(main.getByTestId('activity'));
  for (const fields of events) {
    await go(['activity'], { filter: marked('', fields[0]), routine: 'shown' });
    for (const field of fields) await witness.readsAll(texts, field, rows);
  }
  await go(['streams', 'APP', 'JOBS', 'consumers', 'worker']);
  await witness.readsAll(texts, 'terminated', textsOf(main.getByTestId('failed-message')));
}
