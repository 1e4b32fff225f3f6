/** The texts of findings: see `describeFinding`. Each line of `steps` is a step. */
export default {
  clusterUnreachable: {
    title: 'Conclave cannot reach {{subject}}',
    evidence: 'No server has responded since {{last}}. Known servers: {{servers}}.',
    risk: 'Either all servers are down or Conclave is cut off from them. Until one responds, no other problem is detected.',
    steps:
      'Check whether your applications can still publish, or run nats rtt from another machine.\nIf they can, check the network, DNS, proxy and certificates between Conclave and the servers.\nIf they cannot, read the servers’ logs and start the servers with their own names and data. Conclave reconnects automatically.',
    avoid: 'Do not wipe or replace a server before you know that it is down.',
  },
  conclaveRefused: {
    title: '{{subject}} refuses Conclave’s credentials',
    evidence: 'A server accepts connections but refuses the sign-in. The last response to a poll was at {{last}}.',
    risk: 'No other problem is detected until Conclave is signed in again.',
    steps:
      'Look for an authentication error in the servers’ logs.\nCheck whether the user has expired, was revoked or has a new password. If an auth callout checks it, make sure that its service is running.\nSign in again, or restart the Conclave service with valid credentials.',
    avoid: 'Do not restart the servers: clients that are still connected may be refused too.',
  },
  accessLost: {
    title: 'Conclave’s user has lost the system account',
    evidence: '{{user}} used to see the whole cluster, and is now an ordinary user.',
    risk: 'Problems that only the system account shows are no longer detected.',
    steps:
      'Check the latest change to the servers’ accounts, imports or auth callout.\nGive the user its access back, then sign in again or restart the Conclave service.\nIf the change was intended, accept this incident.',
    avoid: 'Do not take the absence of other incidents for a healthy cluster.',
  },
  apiUnavailable: {
    title: 'The JetStream API of {{subject}} does not list streams',
    evidence: 'The connection works, but STREAM.LIST keeps failing: {{reason}}',
    risk: 'Creating and changing streams may fail too. Possible causes: the meta group has no leader, the API is overloaded, or the user’s permissions have changed. Streams that have a quorum still take messages.',
    steps:
      'Run nats stream ls as the same user, and check its permissions if that is denied.\nStart the servers that are down, with their own names and data.\nTo see the meta group, give Conclave the monitoring ports or a system user.',
    avoid: 'Do not restart servers that still respond.',
  },
  conclaveJwtExpiring: {
    title: 'Conclave’s own credentials expire soon',
    evidence: 'Expiry of its user JWT: {{expires}}.',
    risk: 'Servers will then disconnect Conclave, and no problem will be detected.',
    steps:
      'Set a later expiry with nsc edit user --expiry, and generate new credentials.\nSign in with them, or replace the file and restart the Conclave service.',
    avoid: 'Do not revoke the user before Conclave has the new credentials.',
  },
  pollsFailing: {
    title: 'Some of Conclave’s polls keep failing',
    evidence: 'Servers that are running, but do not respond in time to {{requests}}: {{servers}}.',
    risk: 'What Conclave shows of these servers is out of date, and their problems may be missed.',
    steps:
      'Open Servers and check their CPU and response time.\nIf Conclave’s user is not in the system account, check that these requests are imported, and exported with response_type: stream.\nCheck the bandwidth between Conclave and the cluster.',
    avoid: 'Do not restart a server for this alone.',
  },
  consumersUnread: {
    title: 'Conclave does not monitor all consumers',
    evidence:
      'The response with all consumers is too large for these accounts: {{accounts}}. Not monitored: at least {{consumers}}.',
    risk: 'If one of these consumers stalls or loses its leader, there is no finding and no alert.',
    steps:
      'If the servers’ max_pending is below its default of 64 MiB, raise it: they drop Conclave as a slow consumer. It tries again within 30 minutes.\nOtherwise, spread the consumers over more servers or accounts, or delete those that are no longer used.',
    avoid: 'Do not conclude from the lack of findings that these consumers are healthy.',
  },
  pollsSlowed: {
    title: 'Conclave holds back its polls, because {{subject}} stores every API response',
    evidence:
      'Its subjects include $JS.EVENT.ADVISORY.API. Conclave’s polls add at most {{perMinute}} a minute to it, which is {{perDay}} a day. The figures of streams are therefore up to about {{streams}} old, and those of consumers up to about {{consumers}}.',
    risk: 'Findings about streams and consumers come later, and not at all while the polls are paused.',
    steps:
      'Narrow the stream’s subjects to the advisories that you need, such as $JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.> for dead letters.\nOr give Conclave a system user, or the service the monitoring ports with --monitor. Their polls of streams and consumers cause no advisories.\nOr, if the stream has room, raise pollBudget.storedKibPerMinute in config.json.',
    avoid: 'Do not allow more while the stream has neither max_bytes nor max_age.',
  },
  pollsStored: {
    title: '{{subject}} stores the responses to Conclave’s API requests',
    evidence:
      'Its subjects include $JS.EVENT.ADVISORY.API. Conclave’s polls add at most {{perMinute}} a minute to it, which is {{perDay}} a day.',
    paused:
      'Its subjects include $JS.EVENT.ADVISORY.API, and it or its account is nearly full. Conclave has paused its polls of the account’s API, so that they displace no message.',
    risk: 'Pages that ask the account’s API are refreshed less often, and not at all while the polls are paused.',
    steps:
      'Narrow the stream’s subjects to the advisories that you need, such as $JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.> for dead letters.\nIf it is meant to record API requests, give it max_bytes or max_age.',
    avoid: 'Do not keep dead letters in the same stream as API advisories.',
  },
  subscriptionsLimited: {
    title: 'A limit on subscriptions keeps advisories from Conclave',
    evidence:
      'The server responded with “maximum subscriptions exceeded”. To leave room for requests, Conclave has given up: {{givenUp}}.',
    risk: 'Changes show only with the next poll, and the timeline and the lists of failed messages are incomplete. Below 4 subscriptions, reading objects and making backups may fail too.',
    steps:
      'Allow Conclave’s user 20 subscriptions, or a system user 30: max_subscriptions in the account’s limits, or subs in the JWT of the account or the user.\nAllow it to subscribe to _INBOX.>, not only to _INBOX.*, so that all requests share one subscription.\nThen sign in again, or restart the Conclave service.',
    avoid: 'Do not conclude from an empty list of failed messages that none has failed.',
  },
  portsUnread: {
    title: 'Conclave does not read every monitoring port',
    evidence: 'Servers of the cluster whose port Conclave does not read: {{servers}}.',
    risk: 'The state of these servers and of their streams is unknown.',
    steps:
      'Give the address of every server in --monitor, and restart the Conclave service.\nIf they are given, read the service’s output, and check the network to these ports.',
    avoid: 'Do not restart or remove these servers.',
  },
  repliesUnreadable: {
    title: 'Conclave cannot read some responses',
    evidence: 'Request: {{request}}. Servers: {{servers}}. Reason: {{reason}}',
    risk: 'What these responses contain is missing or out of date, and problems may be missed.',
    steps:
      'Check whether a newer Conclave supports the version of your servers.\nIf not, report the reason as a bug in Conclave, with that version.',
    avoid: 'Do not change the cluster because of this.',
  },
  requestsDenied: {
    title: 'Conclave’s user may not see everything',
    evidence: 'Requests that were denied, or got no response when Conclave signed in: {{requests}}.',
    risk: 'Conclave does not detect problems that only these requests would show.',
    steps:
      'Open Account access to see the user’s permissions.\nAllow or import these subjects, then sign in again or restart the Conclave service.',
    avoid: 'Do not give a wall display the credentials of an administrator.',
  },
  ruleFailed: {
    title: 'Conclave cannot run all of its checks',
    evidence: 'Rules that fail: {{rules}}. The first error: {{error}}',
    risk: 'The problems that these rules look for are neither raised nor cleared.',
    steps:
      'Report the error as a bug in Conclave, with the version of your servers.\nReload the page, or restart the Conclave service.',
    avoid: 'Do not change the cluster because of this: the fault is in Conclave.',
  },
  stateUnwritable: {
    title: 'The Conclave service cannot write its state folder',
    evidence: 'Its disk may be full or read-only. The error: {{error}}',
    risk: 'Actions are refused while their audit entries cannot be saved. New sign-ins, sign-outs, decisions and history are only in memory.',
    steps:
      'Find the state folder in the output of the Conclave service.\nFree space on its disk, or make it writable again. The service then saves everything within seconds.',
    avoid: 'Do not restart the service unless the repair needs it: what is only in memory would be lost.',
  },
} as const;
