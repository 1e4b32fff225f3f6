import { addStream, generateCluster, nodeOf, type ScriptedConsumer } from '#testing/scripted-server/cluster.ts';
import type { ScriptedServer } from '#testing/scripted-server/scripted-server.ts';
import { addToReplies, type Fields } from './replies.ts';
import { marked } from './witness.ts';

/** The service refuses these characters in a token's account. */
export const tenantOf = (text: string) => marked(text.replaceAll(/[:*>]/g, '_'), 'tenant');

const policiesOf = (text: string) => ({
  ack_policy: marked(text, 'ackPolicy'),
  deliver_policy: marked(text, 'deliverPolicy'),
});

/** Names are the bare text, because a mark would make `__proto__` harmless. Real servers would refuse most of them. */
export function clusterWith(text: string) {
  const as = (field: string) => marked(text, field);
  const servers = ['n1', 'n2', text];
  const cluster = generateCluster({
    name: text,
    servers,
    streams: 0,
    accounts: ['APP', text, tenantOf(text)],
    imports: ['APP'],
  });
  const started = Date.now() - 60_000;
  const client = { lang: as('language'), authorized_user: as('user'), ip: as('address') };
  Object.assign(nodeOf(cluster, text), {
    tags: [as('tag')],
    unwell: [{ type: 'JETSTREAM', error: as('health') }],
    clients: [
      { cid: 1, started, account: 'APP', more: { name: as('client'), ...client } },
      { cid: 3, started, account: 'APP', more: { lang: 'go', version: as('library') } },
      { cid: 2, started, account: 'APP', reason: as('closeReason'), more: client },
    ],
  });
  addStream(cluster, text, text, servers, { consumers: [text] });
  const config = {
    description: as('purpose'),
    filter_subject: as('filter'),
    deliver_subject: as('deliverSubject'),
    deliver_group: as('deliverGroup'),
    metadata: { [as('consumerKey')]: as('consumerValue') },
  };
  const pinned = {
    config: { ...policiesOf(text), priority_groups: [as('priorityGroup')] },
    more: { priority_groups: [{ group: as('priorityGroup'), pinned_client_id: as('pinnedClient') }] },
  };
  addStream(cluster, 'APP', 'PLAIN', servers, {
    description: as('description'),
    consumers: ['plain', 'pinned'],
    consumerStates: new Map<string, ScriptedConsumer>([
      ['plain', { config }],
      ['pinned', pinned],
    ]),
    config: {
      subjects: [as('subject')],
      sources: [{ name: as('source') }],
      placement: { tags: [as('placement')] },
      republish: { dest: as('republish') },
      metadata: { [text]: 'x' },
      subject_transform: { dest: as('transform') },
      [as('setting')]: as('settingValue'),
    },
  }).lastSeq = 1;
  addStream(cluster, 'APP', 'OFFLINE', []).offline = as('offline');
  addStream(cluster, 'APP', 'BROKEN', ['n1']).lastSeq = 1;
  const copy = { subjects: [], mirror: { name: as('mirror') }, placement: { cluster: as('placementCluster') } };
  addStream(cluster, 'APP', 'COPY', servers, { config: copy });
  return cluster;
}

/** Adds the fields that a scripted cluster has no setting for. */
export function spoilReplies(server: ScriptedServer, text: string) {
  const as = (field: string) => marked(text, field);
  const failing = (field: string) => () => JSON.stringify({ error: { code: 500, description: as(field) } });
  server.switches.spoil.push(
    { pattern: 'APP.$JS.API.STREAM.MSG.GET.BROKEN', spoiler: failing('queryError') },
    { pattern: 'APP.$JS.API.STREAM.PURGE.PLAIN', spoiler: failing('actionError') },
  );
  const mirror = {
    name: as('mirror'),
    external: { api: as('externalApi') },
    error: { description: as('sourceError') },
  };
  const named = ({ id }: Fields) => id === 'APP' && { name: as('accountName') };
  addToReplies(server, '$SYS.>', {
    cluster: (group) => group['raft_group'] === 'S-R3F-PLAIN' && { raft_group: as('group') },
    consumer_detail: ({ name }) => name === 'pinned' && { config: policiesOf(text) },
    stream_detail: ({ name }) => name === 'COPY' && { mirror },
    account_details: named,
    data: named,
    account_statz: ({ acc }) => acc === '$G' && { acc: 'IDLE', name: as('trafficName') },
    config: (config) => 'store_dir' in config && { unique_tag: as('uniqueTag') },
    routes: (route) => ({ compression: as('routeCompression'), ...('account' in route && { account: as('route') }) }),
  });
  addToReplies(server, 'APP.$JS.API.INFO', { '': (usage) => ({ tiers: { [text]: usage } }) });
  const permissions = { publish: { allow: ['>', as('allowed')], deny: [as('denied')] } };
  const names = { user: as('ownUser'), user_name: as('ownName'), account_name: as('ownAccount') };
  addToReplies(server, '$SYS.REQ.USER.INFO', { data: () => ({ ...names, permissions }) });

  const ofServer = (request: string, fields: object) =>
    addToReplies(server, `$SYS.REQ.SERVER.*.${request}`, { data: () => fields }, text);
  ofServer('LEAFZ', { leafs: [{ name: as('leaf'), account: as('leafAccount'), compression: as('leafCompression') }] });
  ofServer('GATEWAYZ', { name: text, outbound_gateways: { [as('gateway')]: { configured: true } } });
}
