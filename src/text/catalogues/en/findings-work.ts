// oxlint-disable max-lines -- one entry for each code of the family
/** The texts of findings: see `describeFinding`. Each line of `steps` is a step. Of several subjects, the evidence names one. */
export default {
  streamFull: {
    title_one: '{{subject}} is full and rejecting messages',
    title_other: '{{subject}} are full and rejecting messages',
    evidence: '{{name}} has reached its {{limit}}: {{used}} of {{max}}. Its discard policy is New.',
    risk: 'New messages are rejected, and are lost unless their publishers try again. In a bucket, writes fail.',
    steps:
      'On the stream’s page, look for consumers that have not processed its messages.\nRaise {{limit}} with Edit on the stream’s page, if its servers and account have room.\nOr free up space: get the consumers working, or purge what is no longer needed.\nIf it is meant to be full, as a semaphore is, choose This is intended.',
    avoid: 'Do not switch to discarding old messages unless they may be lost unread.',
  },
  streamNearlyFull: {
    title_one: '{{subject}} is nearly full',
    title_other: '{{subject}} are nearly full',
    evidence: '{{name}} is at {{share}} of its {{limit}}: {{used}} of {{max}}.',
    risk: 'At the limit, new messages are rejected.',
    steps:
      'On the stream’s page, look for consumers that have not processed its messages.\nRaise {{limit}} with Edit on the stream’s page, if its servers and account have room.',
    avoid: 'Do not purge messages that consumers still need.',
  },
  streamFullSoon: {
    title_one: '{{subject}} will soon be full and reject messages',
    title_other: '{{subject}} will soon be full and reject messages',
    evidence: 'At its recent rate, {{name}} reaches its {{limit}} in about {{left}}. It holds {{used}} of {{max}}.',
    risk: 'At the limit, new messages are rejected.',
    steps:
      'On the stream’s page, see when the growth began and whether its consumers keep up.\nRaise {{limit}} with Edit on the stream’s page, if its servers and account have room.',
    avoid: 'Do not purge messages that consumers still need.',
  },
  streamDropsSoon: {
    title_one: '{{subject}} will soon drop its oldest messages',
    title_other: '{{subject}} will soon drop their oldest messages',
    evidence: 'At its recent rate, {{name}} reaches its {{limit}} in about {{left}}. It holds {{used}} of {{max}}.',
    risk: 'From then on, each new message displaces the oldest, whether or not that has been read.',
    steps:
      'Check that the history it can hold is long enough.\nIf not, raise {{limit}} with Edit on the stream’s page.',
    avoid: 'Do not change the discard policy to New unless publishers can handle rejections.',
  },
  workQueueNoConsumer: {
    title_one: '{{subject}} is a work queue without a consumer',
    title_other: '{{subject}} are work queues without a consumer',
    evidence: '{{name}} has had no consumer since at least {{since}}. Messages in it: {{messages}}.',
    risk: 'Nothing processes its messages. They stay until a limit removes them or the stream is full.',
    steps:
      'Check in Activity whether its consumer was deleted, and by whom.\nStart the application that creates the consumer, or use New consumer on the stream’s page.',
    avoid: 'Do not purge the stream: its messages have not been processed.',
  },
  interestNoConsumer: {
    title_one: '{{subject}} has no consumer and is discarding messages',
    title_other: '{{subject}} have no consumer and are discarding messages',
    evidence: '{{name}} has Interest retention and no consumer. Messages discarded since {{since}}: {{messages}}.',
    risk: 'Publishers get acknowledgements, but no message is kept.',
    steps:
      'Check in Activity whether its consumers were deleted, and by whom.\nStart the application that creates the consumer, or use New consumer on the stream’s page.\nHave the discarded messages published again if they are needed.',
    avoid: 'Do not expect a new consumer to receive the discarded messages.',
  },
  messagesUnreachable: {
    title_one: '{{subject}} holds messages that no consumer will get',
    title_other: '{{subject}} hold messages that no consumer will get',
    evidence:
      'Messages in {{name}} that are neither unprocessed nor outstanding for any consumer: at least {{messages}}. Its subjects: {{subjects}}. Its consumers’ filters: {{filters}}',
    risk: 'They stay until a limit removes them or the stream is full.',
    steps:
      'Look at the subjects of the stream’s oldest messages.\nIf no filter matches them, add a consumer for those subjects.\nIf one does, the filter may have been widened after the consumer passed them, or they may have reached max_deliver. Publish them again and delete the old ones.',
    avoid: 'Do not only widen a filter: a consumer may not go back to messages that it has passed.',
  },
  schedulesDiscarded: {
    title_one: '{{subject}} drops its schedules before they fire',
    title_other: '{{subject}} drop their schedules before they fire',
    evidence:
      '{{name}} is an interest stream, and has dropped at least {{messages}} messages since {{since}}. A schedule that no filter matches is never stored. Its consumers’ filters: {{filters}}',
    risk: 'Their publishers got acknowledgements, but the scheduled messages will never be sent.',
    steps:
      'Add a consumer for the schedules’ subjects that no client reads. It holds them until they fire. A work queue or a stream with limits retention needs none.\nPublish the dropped schedules again.',
    avoid: 'Do not widen a worker’s filter: its ack would remove the schedule too.',
  },
  schedulesAtRisk: {
    title_one: '{{subject}} cannot keep a schedule until it fires',
    title_other: '{{subject}} cannot keep a schedule until it fires',
    evidence:
      '{{name}} allows schedules, but removes a message as soon as no consumer needs it. Its consumers’ filters: {{filters}}',
    risk: 'A schedule that is removed never fires.',
    steps:
      'Let the workers’ filters match only the schedules’ targets.\nIn an interest stream, also add a consumer for the schedules’ subjects that no client reads.',
    avoid: 'Do not acknowledge a schedule.',
  },
  messagesDiscarded: {
    title_one: '{{subject}} has removed messages that no consumer got',
    title_other: '{{subject}} have removed messages that no consumer got',
    evidence:
      '{{name}} has removed at least {{messages}} more messages since {{since}} than its consumers finished with. Setting that can have removed them: {{limit}}. Its subjects: {{subjects}}. Its consumers’ filters: {{filters}}',
    risk: 'Their publishers got acknowledgements, but the messages may have reached no client.',
    steps:
      'Check that it has a working consumer for each of its subjects.\nA limit removes messages that wait too long, and an interest stream drops at once what no filter matches.\nOther possible causes are a purge, or consumers that come and go between two polls.',
    avoid: 'Do not expect a new consumer to receive the removed messages.',
  },
  streamConsumerLimit: {
    title_one: '{{subject}} has little or no room for more consumers',
    title_other: '{{subject}} have little or no room for more consumers',
    evidence: '{{name}} has {{consumers}} consumers, and its {{limit}} is {{max}}.',
    risk: 'At the limit, clients cannot create consumers. In a bucket, watches fail.',
    steps:
      'On the stream’s page, look for consumers that are no longer used.\nDelete those, or raise max_consumers (nats-server 2.12.5 or newer).',
    avoid: 'Do not delete a durable consumer whose application is only stopped.',
  },
  ephemeralLeak: {
    title_one: '{{subject}} is accumulating unused ephemeral consumers',
    title_other: '{{subject}} are accumulating unused ephemeral consumers',
    evidence: 'Of the {{consumers}} consumers of {{name}}, {{idle}} are ephemeral and have no client.',
    risk: 'Each takes memory and adds work for the meta group, until a consumer limit is reached.',
    steps:
      'Find the application that creates them, in Activity or by their names.\nHave it reuse or delete its consumers, or set a shorter inactive_threshold.',
    avoid: 'Do not delete them all at once: each deletion is a request to the meta leader.',
  },
  streamStalled: {
    title_one: '{{subject}} is not receiving from an upstream',
    title_other: '{{subject}} are not receiving from an upstream',
    evidence: '{{name}} has had no working link to {{upstream}} since at least {{since}}. Last error: {{error}}',
    uncounted:
      '{{name}} has stored nothing since at least {{since}}, although it is in contact and messages keep arriving in: {{upstreams}}',
    inContact:
      'Messages have not arrived in {{name}} since at least {{since}}, although it is in contact with its upstream. At least {{waiting}} are waiting in: {{upstreams}}',
    risk: 'Its readers get no new messages from there. What the upstream removes in the meantime never arrives.',
    steps:
      'The account {{importer}} does not import the service $JS.FC.> from {{exporter}}, so the upstream waits for a reply to its flow control. Export and import it, and reload the servers.\nNo domain of that spelling is known, but {{domain}} has this stream. Set external.api to {{api}}.\nCheck that {{upstream}} exists and has a leader.\nIf it is in another account or domain, check the leaf node connection, and the exports and imports of its API, delivery and flow control subjects. Reload the servers after a change.\nThe next retry can take two minutes. To set up the link again at once, step down the leader of {{name}}. It continues where it stopped.',
    avoid: 'Do not purge either stream. Do not create the upstream again empty: its sequences would no longer match.',
  },
  upstreamMissing: {
    title_one: '{{subject}} reads from a stream that does not exist',
    title_other: '{{subject}} read from streams that do not exist',
    evidence: '{{name}} has the upstream {{upstream}}, and its account has no stream of that name.',
    elsewhere: '{{name}} looks for {{upstream}} in its own domain, but that stream is in the domain {{domain}}.',
    risk: 'Its readers get no new messages from there. It may hold all that is left of the upstream’s messages.',
    steps:
      'Set external.api of that upstream to {{api}}. A mirror cannot be edited, so create a new one with that setting.\nCheck in Activity whether {{upstream}} was deleted, and by whom.\nIf it should exist, restore it from a backup.\nOtherwise remove it from the configuration of {{name}}.',
    avoid: 'Do not create a deleted upstream again empty: its sequences would no longer match.',
  },
  upstreamSkipped: {
    title_one: '{{subject}} has lost messages of an upstream',
    title_other: '{{subject}} have lost messages of their upstreams',
    evidence:
      'Between {{since}} and {{last}}, at least {{messages}} were removed before {{name}} had copied them. Upstream: {{upstreams}}. Setting that can have removed them: {{limit}}',
    risk: 'These messages will never arrive in {{name}}, and the upstream no longer has them.',
    steps:
      'On the stream’s page, check that it is copying again.\nHave the messages published again if they are needed.\nRaise the upstream’s {{limit}}, so that it keeps its messages through the longest outage that you expect.\nAn interest stream or work queue does not keep messages for a mirror or source before nats-server 2.14. Upgrade both ends, or use Limits retention for the upstream.\nCheck in Activity whether the upstream was purged, and by whom.',
    avoid: 'Do not create {{name}} again: it may hold messages that the upstream no longer has.',
  },
  upstreamMayBeSkipped: {
    title_one: '{{subject}} may have lost messages of an upstream',
    title_other: '{{subject}} may have lost messages of their upstreams',
    evidence:
      'Around an outage of the link, {{limit}} removed up to {{messages}} messages that {{name}} may not have had. The servers’ figures do not show how many of them it copied. Upstream: {{upstreams}}',
    risk: 'Those that it did not copy will never arrive.',
    steps:
      'Compare the messages in {{name}} around {{since}} with what was published. A sourced message has its upstream sequence in the header Nats-Stream-Source.\nRaise the upstream’s {{limit}}, so that it keeps its messages through the longest outage that you expect.',
    avoid: 'Do not create {{name}} again: it may hold messages that the upstream no longer has.',
  },
  upstreamDropsSoon: {
    title_one: '{{subject}} is about to lose messages of an upstream',
    title_other: '{{subject}} are about to lose messages of their upstreams',
    evidence:
      '{{name}} is not copying from {{upstream}}. Messages waiting there, by its last known rate: about {{waiting}}. Its {{limit}} lets it keep them for another {{left}}.',
    overdue:
      '{{name}} is not copying from {{upstream}}. By its last known rate, its {{limit}} is already removing messages that were not copied.',
    risk: 'What the upstream removes before the link works again never arrives.',
    steps:
      'Restore the link. Topology shows which site is cut off, and what waits there.\nIf you can reach the upstream’s own site, gain time there: raise its limits, or for an interest stream add a durable consumer.',
    avoid: 'Do not purge the upstream or create it again.',
  },
  upstreamDoubled: {
    title_one: '{{subject}} seems to store messages twice',
    title_other: '{{subject}} seem to store messages twice',
    evidence:
      '{{name}} listens on subjects that it also gets from {{upstream}}, and stores more than its sources deliver. This began by {{since}}. Stored twice: up to {{messages}}. The subjects: {{subjects}}',
    risk: 'Its consumers process these messages twice. One that is published during an outage of the link arrives only once.',
    steps:
      'Check for pairs of equal messages, of which one has the header Nats-Stream-Source.\nRemove these subjects from {{name}}, or deny them on the leaf node connection with deny_exports.\nIf they are denied already, and {{name}} has publishers of its own on them, choose This is intended.',
    avoid: 'Do not remove the source: only it delivers what was published during an outage.',
  },
  upstreamRepeated: {
    title_one: '{{subject}} has copied messages more than once',
    title_other: '{{subject}} have copied messages more than once',
    evidence:
      '{{name}} has stored more messages than it can have read from {{upstreams}}. This was first seen at {{since}}, and last at {{last}}. Stored again: at least {{messages}}.',
    risk: 'Its consumers process these messages again. No message is missing because of this.',
    steps:
      'Read the messages that {{name}} stored at these times. The header Nats-Stream-Source has the sequence in the upstream, which goes back where the source began again.\nFor each message that seems repeated, find its earlier copy and compare the two. Delete the later one only if they are equal and consumers have not processed it yet.\nTo have the server drop such messages, publish with a Nats-Msg-Id, and give {{name}} a duplicate_window that is longer than an outage.',
    avoid: 'Do not create the source or the stream again: it would copy everything that the upstream still has.',
  },
  twoOrigins: {
    title_one: '{{subject}} and its old origin both take writes',
    title_other: '{{subject}} and their old origins both take writes',
    evidence:
      '{{name}} took over from {{origin}} in a failover. That stream is back, and still listens on {{subjects}}.',
    risk: 'A message may be stored in both streams and processed twice, or be stored only in the old origin, where the consumers of {{name}} never see it.',
    steps:
      'Close the old origin to publishers, and recover the messages that only it holds. Conclave can do both, and can make it a mirror again.\nMove the applications that still use the old origin to {{name}}.',
    avoid: 'Do not delete or purge the old origin before its messages are recovered.',
  },
  runStopped: {
    title_one: 'The conversion or failover of {{subject}} has stopped, and applications are waiting',
    title_other: 'The conversions or failovers of {{subject}} have stopped, and applications are waiting',
    evidence: 'The run has stopped while {{name}} was closed to publishers, or its consumers were paused.',
    risk: 'Publishers may be refused, and consumers get nothing.',
    steps:
      'Open the run from the stream’s page, and remove the cause that it names.\nConclave tries again every few seconds. If the run stays stopped, resume or cancel it.',
    avoid: 'Do not delete either of the run’s streams: one may hold messages that the other lacks.',
  },
  streamLagging: {
    title_one: '{{subject}} is lagging behind an upstream',
    title_other: '{{subject}} are lagging behind an upstream',
    evidence: '{{name}} is not catching up with {{upstream}}. Its lag in messages is {{lag}}.',
    risk: 'Its readers get old data. If the upstream is lost, so are these messages.',
    steps:
      'Check the link between the two streams’ servers in Topology, and the load of those servers.\nMake sure that the upstream’s limits keep messages until they are replicated.',
    avoid: 'Do not switch applications to this stream while it lags.',
  },
  upstreamRecreated: {
    title_one: '{{subject}} no longer matches an upstream',
    title_other: '{{subject}} no longer match their upstreams',
    evidence:
      '{{upstream}} was created again or lost messages after {{name}} had read it up to sequence {{position}}. Its last sequence is now {{last}}.',
    risk: 'The upstream’s new messages up to sequence {{position}} are skipped without an error. The old ones may now exist only in {{name}}.',
    steps:
      'Back up {{name}}.\nCheck in Activity what happened to {{upstream}}, and decide which history to keep.\nTo follow the new upstream, create a second mirror under another name and move the readers to it. {{name}} keeps the old history.\nEdit {{name}}: remove this source, and add it again with a filter that it did not have before and that matches the same messages. It then reads all that the new upstream still holds, and keeps its own messages. Messages after sequence {{position}} that it has copied already arrive again. If {{upstream}} has interest retention, stop its publishers first, because it keeps nothing for a source that is removed.',
    avoid:
      'Do not delete or purge {{name}}: the old messages may exist nowhere else, including those of its other upstreams.',
  },
  streamThreshold: {
    title_one: '{{subject}} has crossed a monitoring threshold',
    title_other: '{{subject}} have crossed a monitoring threshold',
    evidence: '{{name}} is at {{actual}}, and {{setting}} is set to {{limit}}.',
    risk: 'The stream is not in the state that its owner expects.',
    steps:
      'On the stream’s page, check its messages, subjects and sources.\nIf the threshold is wrong, change io.nats.monitor.{{setting}} in its metadata, or the installation’s thresholds.',
    avoid: 'Do not change the threshold before you know why it was set.',
  },
  replicasRemoved: {
    title_one: '{{subject}} was reduced to one replica',
    title_other: '{{subject}} were reduced to one replica',
    evidence: 'The client {{client}} updated {{name}} at {{since}}. Changed: {{fields}}.',
    polled:
      '{{name}} lost its other replicas at {{since}}. This Conclave did not ask for that, and does not know who did.',
    risk: 'Its messages are on one server now, and are lost with that server’s disk. The same update may have removed its limits.',
    steps:
      'Open the entry in Activity to see what was changed.\nIf an application declares the stream at its start, give it the whole configuration. An update resets every field that it leaves out.\nRestore the replicas, and with Edit any other setting that was reset.\nIf one replica is enough, choose This is intended.',
    avoid: 'Do not restart or remove its server until it has its replicas again.',
  },
  consumerStalled: {
    title_one: '{{subject}} is stalled',
    title_other: '{{subject}} are stalled',
    evidence:
      '{{name}} has had no ack for at least {{still}}. Outstanding acks: {{outstanding}} of {{max}}. Redelivered: {{redelivered}}. Unprocessed: {{unprocessed}}.',
    risk: 'Unless a long job or a planned retry is under way, its messages are not being processed. Redeliveries can make it look busy.',
    steps:
      'No ack has ever arrived. Check that the user of its clients may publish to $JS.ACK.>, and that an importing account imports that subject.\nCheck that its clients are running, and look for errors in their logs.\nLook at the message after its ack floor. If the clients fail on that one, fix them, or have them terminate it.\nIf processing takes longer than ack_wait, raise that with Edit on the consumer’s page, or have the clients send in-progress acks.\nIf the clients do send acks, step down the consumer’s leader.\nIf no client can process that message, save it and delete it from the stream as a last resort. It is then lost to every consumer.',
    avoid: 'Do not purge the stream or re-create the consumer. Raising max_ack_pending only postpones the stall.',
  },
  consumerUnbound: {
    title_one: '{{subject}} has no subscriber',
    title_other: '{{subject}} have no subscriber',
    evidence:
      '{{name}} pushes to {{deliverSubject}} and finds no subscription that it may use. Unprocessed: {{unprocessed}}. Past ack_wait with no client waiting: {{unheld}}.',
    risk: 'No messages are delivered.',
    steps:
      'Check in Clients whether its application is connected.\nIf it is not, start it.\nIf it is, its queue group may differ from the consumer’s deliver_group ({{deliverGroup}}): both must be the same, or both unset. Or its user may not be allowed to subscribe to {{deliverSubject}}.',
    avoid: 'Do not delete the consumer unless its application is permanently gone.',
  },
  consumerNoPulls: {
    title_one: '{{subject}} is delivering nothing, and no pull is waiting',
    title_other: '{{subject}} are delivering nothing, and no pull is waiting',
    evidence:
      'Nothing was delivered from {{name}} for at least {{still}}. Unprocessed: {{unprocessed}}. Past ack_wait with no client waiting: {{unheld}}.',
    risk: 'Its messages are not being processed.',
    steps:
      'Check in Clients whether its application is connected, and start it if not.\nIf it is, its pulls may be refused: look for status 409 or 400 in its log. The next message may be larger than a pull’s max_bytes, or a pull may exceed max_batch or max_expires, or lack its priority group.\nIf it is meant to run only now and then, set io.nats.monitor.no-pulls-after in the consumer’s metadata, for example to 25h.',
    avoid: 'Do not delete the consumer unless its application is permanently gone.',
  },
  consumerNotDelivering: {
    title_one: '{{subject}} is delivering nothing to its waiting client',
    title_other: '{{subject}} are delivering nothing to their waiting clients',
    evidence:
      'Nothing was delivered from {{name}} for at least {{still}}, although a client is there. Unprocessed: {{unprocessed}}. Outstanding acks: {{outstanding}} of {{max}}.',
    risk: 'Its messages are not being processed.',
    steps:
      'Its priority policy is overflow, so the waiting pulls may ask for a min_pending or min_ack_pending that is not reached. Start a worker that pulls without them.\nCheck its client. It may be frozen, or may not respond to flow control requests.\nCheck whether another client is pinned, or rate_limit_bps is very low.\nOtherwise step down the consumer’s leader. That also corrects a wrong count of unprocessed messages.',
    avoid: 'Do not delete and re-create the consumer: it would lose its position.',
  },
  consumerPaused: {
    title_one: '{{subject}} has been paused for a long time',
    title_other: '{{subject}} have been paused for a long time',
    evidence: '{{name}} is paused until {{until}}. Unprocessed: {{unprocessed}}.',
    risk: 'Nothing is delivered until then, and the stream’s limits may remove messages first.',
    steps: 'Check in Activity who paused it.\nIf the reason is gone, use Resume on the consumer’s page.',
    avoid: 'Do not resume it while its application is under maintenance.',
  },
  ackFloorStuck: {
    title_one: '{{subject}} has a message that is never acknowledged',
    title_other: '{{subject}} have messages that are never acknowledged',
    evidence:
      'The ack floor of {{name}} has been at sequence {{floor}} for at least {{still}}. Outstanding acks: {{outstanding}}. Redelivered: {{redelivered}}.',
    risk: 'That message is not processed. When such messages reach max_ack_pending, the consumer stalls.',
    steps:
      'Look at the consumer’s first message after sequence {{floor}}, and for it in the clients’ logs.\nFix the client, or have it terminate messages that it cannot process.\nSet max_deliver, so that such messages are given up.',
    avoid: 'Do not reset the consumer past the message: that skips others too.',
  },
  consumerBehind: {
    title_one: '{{subject}} is falling behind',
    title_other: '{{subject}} are falling behind',
    evidence:
      'The backlog of {{name}} has grown by {{growth}} in {{during}}, lately by {{perMinute}} a minute. Unprocessed: {{unprocessed}}. Outstanding acks: {{outstanding}} of {{max}}.',
    risk: 'Messages are processed later and later, and the stream’s limits may remove them first.',
    steps:
      'On the consumer’s page, see whether it has slowed down or more messages are arriving.\nIf outstanding acks are at their limit, raise max_ack_pending.\nOtherwise run more clients, or find what slows them down.',
    avoid: 'Do not purge the stream or lower its limits.',
  },
  consumerRedelivering: {
    title_one: '{{subject}} keeps redelivering messages',
    title_other: '{{subject}} keep redelivering messages',
    evidence:
      '{{name}} keeps delivering messages more than once. Redelivered: {{redelivered}}. Outstanding acks: {{outstanding}}.',
    counted:
      '{{name}} has made {{deliveries}} deliveries of at most {{messages}} messages since {{since}}. Its ack_wait is {{ackWait}}.',
    risk: 'Work is done twice, or fails again and again. A stream limit may remove such a message before it is acknowledged.',
    steps:
      'Look for errors and timeouts in its clients’ logs.\nIf processing takes longer than ack_wait, raise that, or have the clients pull smaller batches.',
    avoid: 'Do not lower ack_wait.',
  },
  consumerMaxWaiting: {
    title_one: '{{subject}} has too many waiting pulls',
    title_other: '{{subject}} have too many waiting pulls',
    evidence:
      '{{name}} has {{waiting}} waiting pulls, and its max_waiting is {{maxWaiting}}. Unprocessed: {{unprocessed}}. Outstanding acks: {{outstanding}} of {{max}}.',
    risk: 'At the limit, further pulls are rejected.',
    steps:
      'Check whether outstanding acks are at their limit, which makes pulls wait.\nRaise max_ack_pending, or have the clients send fewer pulls at a time.',
    avoid: 'Do not try to edit max_waiting: it is fixed when a consumer is created.',
  },
  consumerExpiring: {
    title_one: '{{subject}} is close to losing messages to max_age',
    title_other: '{{subject}} are close to losing messages to max_age',
    evidence:
      'The oldest message that {{name}} has not processed is at least {{age}} old, and the stream’s max_age is {{maxAge}}. Unprocessed or unacknowledged: {{unread}}.',
    risk: 'At that age, messages are removed unprocessed and cannot be recovered.',
    steps:
      'Check that the consumer’s clients are running.\nTo gain time, raise max_age with Edit on the stream’s page, if there is room.\nGet the consumer working, or run more clients.',
    avoid: 'Do not delete and re-create the consumer: it would lose its position.',
  },
  consumerOverrun: {
    title_one: '{{subject}} is close to losing messages to a stream limit',
    title_other: '{{subject}} are close to losing messages to a stream limit',
    evidence:
      'The messages that {{name}} has not processed take up {{share}} of the stream’s {{limit}} of {{max}}. Unprocessed or unacknowledged: {{unread}}.',
    risk: 'At the limit, each new message displaces an unprocessed one, which cannot be recovered.',
    steps:
      'Check that the consumer’s clients are running.\nTo gain time, raise {{limit}} with Edit on the stream’s page, if there is room.\nGet the consumer working, or run more clients.',
    avoid: 'Do not delete and re-create the consumer: it would lose its position.',
  },
  // For the two codes above, once the balance proves a loss.
  provenLoss: {
    title_one: '{{subject}} has lost messages to a stream limit',
    title_other: '{{subject}} have lost messages to a stream limit',
    evidence:
      'Messages removed before {{name}} had processed them: at least {{lost}} since {{since}}, the latest at {{last}} or before. The limit that can have removed them is {{limit}}. Still unprocessed or unacknowledged: {{unread}}.',
    risk: 'They cannot be recovered from the stream. More are lost while the consumer stays this far behind.',
    steps:
      'Check that the consumer’s clients are running.\nTo stop the loss, raise {{limit}} with Edit on the stream’s page, if there is room.\nGet the consumer working, or run more clients.\nHave the lost messages published again if they are needed.',
    avoid: 'Do not delete and re-create the consumer: it would lose its position.',
  },
  consumerMissed: {
    title_one: '{{subject}} has missed messages that were removed',
    title_other: '{{subject}} have missed messages that were removed',
    evidence:
      'Messages removed before {{name}} had processed them: at least {{lost}} since {{since}}, the latest at {{last}} or before. Stream setting that can have removed them: {{limit}}',
    risk: 'The consumer never gets them. That may be intended, as when a newer value replaces an older one.',
    steps:
      'Check in Activity whether the stream was purged or messages were deleted.\nOther possible causes are a message’s TTL, a rollup, or a newer message on the same subject.\nIf the consumer needs every message, change that setting, or run more clients.',
    avoid: 'Do not reset the consumer: the messages are no longer in the stream.',
  },
  consumerAhead: {
    title_one: '{{subject}} is ahead of its stream and skips messages',
    title_other: '{{subject}} are ahead of their streams and skip messages',
    evidence: '{{name}} has delivered up to sequence {{position}}, but its stream ends at {{last}}.',
    risk: 'New messages up to sequence {{position}} are never delivered, without an error. The stream may have lost its newest messages, for example in a power cut or a restore.',
    steps:
      'In the stream’s messages, find the first one that was published after the stream went back.\nReset the consumer to that sequence on its page (nats-server 2.14 or newer), or create it again with that start sequence.\nHave the messages that the stream lost published again if they are needed.',
    avoid: 'Do not wait for the stream to catch up: the messages until then stay skipped.',
  },
  consumerMaxDeliver: {
    title_one: '{{subject}} has messages that reached max_deliver',
    title_other: '{{subject}} have messages that reached max_deliver',
    evidence:
      'Recently failed messages of {{name}}: at least {{failed}}, the latest at {{last}} or before. Its max_deliver is {{deliveries}}. Latest known sequences: {{sequences}}',
    risk: 'These messages were not acknowledged, and are not delivered again.',
    steps:
      'Read the failed messages. They are listed if Conclave receives the account’s advisories.\nFind in the clients’ logs why they failed.\nOnce that is fixed, choose Send again in that list, or dismiss the messages.',
    avoid: 'Do not purge the stream: it may still hold the failed messages.',
  },
  consumerThreshold: {
    title_one: '{{subject}} has crossed a monitoring threshold',
    title_other: '{{subject}} have crossed a monitoring threshold',
    evidence: '{{name}} is at {{actual}}, and {{setting}} is set to {{limit}}.',
    risk: 'The consumer is not working as its owner expects.',
    steps:
      'Check the consumer’s page, and that its clients are running.\nIf the threshold is wrong, change io.nats.monitor.{{setting}} in its or its stream’s metadata, or the installation’s thresholds.',
    avoid: 'Do not change the threshold before you know why it was set.',
  },
  consumerUnpinned: {
    title_one: '{{subject}} has no pinned client',
    title_other: '{{subject}} have no pinned client',
    evidence:
      'The metadata io.nats.monitor.pinned requires a pinned client for each priority group of {{name}}. Pinned groups: {{pinned}}.',
    risk: 'No client may be processing its messages.',
    steps:
      'Check that its priority policy is pinned_client.\nCheck that its clients are running and name the group in their pulls. A client is pinned when it receives a message.',
    avoid: 'Do not delete and re-create the consumer: it would lose its position.',
  },
  streamNoLimit: {
    title_one: '{{subject}} has no limit',
    title_other: '{{subject}} have no limit',
    evidence: '{{name}} sets no max_bytes, max_msgs or max_age.',
    risk: 'It can grow until its account or server is full, which stops other streams too.',
    steps: 'Decide how much history is needed.\nSet max_bytes or max_age with Edit on the stream’s page.',
    avoid: 'Do not set a limit below its current size or age unless those messages may be removed at once.',
  },
  streamSingleReplica: {
    title_one: '{{subject}} has only one replica',
    title_other: '{{subject}} have only one replica',
    evidence: '{{name}} is R1, although its cluster has three servers that fit its placement.',
    risk: 'It is unavailable whenever its server is, and lost with that server’s storage.',
    steps:
      'Decide whether it has to survive the loss of a server.\nIf so, raise its replicas to 3 on the stream’s page. That takes three times the storage.',
    avoid: 'Do not choose 2 replicas: either server’s failure would stop the stream.',
  },
  streamSealed: {
    title_one: '{{subject}} is sealed but still has subjects',
    title_other: '{{subject}} are sealed but still have subjects',
    evidence: '{{name}} rejects every message published to {{subjects}}.',
    risk: 'Clients that still publish there get errors, and no other stream can take these subjects.',
    steps:
      'Check that no application still publishes to these subjects.\nIf one does, give it a new stream with other subjects.',
    avoid: 'Do not delete the stream to free its subjects before it is backed up.',
  },
  bucketHistory: {
    title_one: '{{subject}} keeps history without a size limit',
    title_other: '{{subject}} keep history without a size limit',
    evidence: '{{name}} keeps {{history}} revisions of each key, holds {{size}} and has no max_bytes.',
    risk: 'It grows with every key, by several times the size of its value.',
    steps: 'Check whether applications read earlier revisions.\nLower the history, or set a TTL or max_bytes.',
    avoid: 'Do not set max_bytes near its current size: a full bucket rejects writes.',
  },
  streamManyDeletes: {
    title_one: '{{subject}} has many interior deletes',
    title_other: '{{subject}} have many interior deletes',
    evidence: '{{name}} has {{amount}} deleted sequences between its first and last message. Messages: {{messages}}.',
    risk: 'Tracking them takes memory, and slows down restarts and replicas that catch up.',
    steps:
      'Look at its oldest messages. The server tracks every deleted sequence after the first message, so a few old messages are enough to cause this.\nRemove those messages or publish them again, or set max_age.',
    avoid: 'Do not purge a bucket’s oldest messages: they may be current values.',
  },
  streamManySubjects: {
    title_one: '{{subject}} has very many subjects',
    title_other: '{{subject}} have very many subjects',
    evidence: '{{name}} has {{amount}} subjects.',
    risk: 'Each replica keeps an index of them in memory. Restarts and filtered consumers get slower.',
    steps:
      'Check whether its subjects contain an id that no consumer filters by.\nMove that id to a header, or set max_age.',
    avoid: 'Do not lower its limits while consumers still need the old messages.',
  },
  streamManyConsumers: {
    title_one: '{{subject}} has very many consumers',
    title_other: '{{subject}} have very many consumers',
    evidence: '{{name}} has {{amount}} consumers.',
    risk: 'They slow down publishing and restarts. From nats-server 2.15, a stream takes at most 1,000 unless a limit says otherwise.',
    steps:
      'On the stream’s page, look for consumers that are no longer used.\nLet clients share consumers, or use republish or direct get.',
    avoid: 'Do not delete a durable consumer whose application is only stopped.',
  },
  consumerSingleReplica: {
    title_one: '{{subject}} has one replica on a replicated stream',
    title_other: '{{subject}} have one replica on a replicated stream',
    evidence: '{{name}} is durable and sets num_replicas to 1.',
    risk: 'It stops whenever its server does, and loses its position with that server.',
    steps:
      'Decide whether its application can wait for the server, or start over.\nIf not, set its replicas to those of the stream with Edit on the consumer’s page.',
    avoid: 'Do not delete and re-create the consumer: it would lose its position.',
  },
  consumerManyFilters: {
    title_one: '{{subject}} has very many filters',
    title_other: '{{subject}} have very many filters',
    evidence: '{{name}} has {{amount}} filter subjects.',
    risk: 'Finding its next message costs the server more with each filter.',
    steps:
      'Check whether a few wildcards select the same subjects.\nIf so, replace the filters with Edit on the consumer’s page.',
    avoid: 'Do not widen the filters unless its clients can ignore other messages.',
  },
} as const;
