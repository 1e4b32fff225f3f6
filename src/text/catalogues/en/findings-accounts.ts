/** The texts of findings: see `describeFinding`. Each line of `steps` is a step. */
export default {
  accountFull: {
    title: '{{TheAccount}} is full and rejecting messages',
    evidence:
      '{{used}} of {{limit}} is used ({{setting}}), counting every replica. Another message of the usual size does not fit.',
    risk: 'Every stream and bucket under this limit rejects writes, however much room it has itself.',
    steps:
      'Open the account’s page, then sort its streams by size.\nIf the servers have room, raise the limit in the account’s JWT, or in the configuration of every server and reload it.\nOtherwise purge or delete what is no longer needed, or lower the largest streams’ limits.',
    avoid:
      'Do not add replicas, because each replica counts against the limit. Do not purge messages that consumers still need.',
  },
  accountFullSoon: {
    title: '{{TheAccount}} will be full in about {{left}}',
    evidence: '{{used}} of {{limit}} is used ({{setting}}), and that grows by {{hourly}} an hour.',
    risk: 'At the limit, every stream and bucket under it rejects writes.',
    steps:
      'Open the account’s page, and find the streams that grow.\nGive them a maximum size or age, or get their consumers working again.\nIf the growth is intended, raise the account’s limit.',
    avoid: 'Do not raise the limit beyond what the servers can store.',
  },
  accountReserved: {
    title: '{{TheAccount}} has little storage left to reserve',
    evidence: 'Its streams reserve {{used}} of the {{limit}} in {{setting}} ({{share}}), counting every replica.',
    risk: 'A stream or bucket whose max_bytes exceeds the rest cannot be created, however little is stored.',
    steps: 'Look for streams whose max_bytes is far above their size.\nLower those limits, or raise the account’s.',
    avoid: 'Do not lower max_bytes below a stream’s size: its oldest messages would be deleted.',
  },
  accountNearlyFull: {
    title: '{{TheAccount}} is {{share}} full',
    evidence: '{{used}} of {{limit}} is used ({{setting}}), counting every replica.',
    risk: 'At the limit, every stream and bucket under it rejects writes.',
    steps:
      'Open the account’s page, then sort its streams by size.\nRaise the account’s limit, or lower the largest streams’ limits.',
    avoid: 'Do not add replicas, because each replica counts against the limit.',
  },
  accountConnections: {
    title: '{{TheAccount}} uses {{share}} of its connections',
    evidence: 'Connections: {{used}} of {{limit}}.',
    risk: 'At the limit, servers refuse new clients, including those that only reconnect.',
    steps:
      'Open Clients and look for an application of this account with more connections than it needs.\nFix or stop it, or raise the limit with nsc edit account --conns and push the account.',
    avoid: 'Do not kick clients that are needed: another may take their place.',
  },
  accountLeafNodes: {
    title: '{{TheAccount}} uses {{share}} of its leaf node connections',
    evidence: 'Leaf node connections: {{used}} of {{limit}}.',
    risk: 'At the limit, servers refuse further leaf nodes of this account.',
    steps:
      'Open Clients and check the account’s leaf nodes.\nRemove those that are not needed, or raise the limit with nsc edit account --leaf-conns and push the account.',
    avoid: 'Do not kick a leaf node: its clients lose the rest of the cluster.',
  },
  accountStreams: {
    title: '{{TheAccount}} uses {{share}} of its streams',
    evidence: 'Streams: {{used}} of {{limit}} ({{setting}}). Buckets count as streams.',
    risk: 'At the limit, no stream or bucket can be created or restored. Existing ones keep working.',
    steps:
      'Open the account’s streams and look for those that are no longer used.\nDelete them, or raise the account’s limit.',
    avoid: 'Do not delete a stream in order to create it again: another client may take its place.',
  },
  accountConsumers: {
    title: 'A stream of {{theAccount}} uses {{share}} of its consumers',
    evidence: 'Consumers on {{streams}}: {{used}} of {{limit}} ({{setting}}). The limit applies to each stream.',
    risk: 'At the limit, no consumer can be created there. Ordered consumers and key watchers fail too.',
    steps:
      'Open the stream and look for consumers that are no longer used.\nDelete them, and have their application set an inactive threshold. Or raise the account’s limit.',
    avoid: 'Do not delete a durable consumer that is in use: its position is lost.',
  },
  operatorJwtExpiring: {
    title: 'The JWT of operator {{operator}} expires soon',
    evidence: 'Expiry of the JWT that {{server}} has loaded: {{expires}}.',
    risk: 'With an expired operator JWT, nats-server 2.15.4 and later refuses its users and does not start.',
    steps:
      'Check the expiry with nsc describe operator.\nSet a later one with nsc edit operator --expiry, and put the new JWT into every server’s configuration.\nReload the configuration. Servers before 2.15.4 need a rolling restart instead.',
    avoid: 'Do not restart or upgrade a server before its configuration has the new JWT.',
  },
  operatorJwtExpired: {
    title: 'The JWT of operator {{operator}} has expired',
    evidence: 'Expiry of the JWT that {{server}} has loaded: {{expires}}.',
    risk: 'With an expired operator JWT, nats-server 2.15.4 and later refuses its users and does not start.',
    steps:
      'Check the expiry with nsc describe operator.\nSet a later one with nsc edit operator --expiry, and put the new JWT into every server’s configuration.\nReload the configuration. Servers before 2.15.4 need a rolling restart instead.',
    avoid: 'Do not restart or upgrade a server before its configuration has the new JWT.',
  },
  accountJwtExpiring: {
    title: 'The JWT of {{theAccount}} expires soon',
    evidence: 'Expiry: {{expires}}.',
    risk: 'Servers will then disconnect all of the account’s clients and refuse new ones.',
    steps:
      'Check the expiry with nsc describe account.\nSet a later one with nsc edit account --expiry, then run nsc push. With a memory resolver, update the configuration and reload it.',
    avoid: 'Do not create a new account instead: streams belong to the account’s key.',
  },
  accountJwtExpired: {
    title: 'The JWT of {{theAccount}} has expired',
    evidence: 'Expiry: {{expires}}.',
    risk: 'None of the account’s clients can connect.',
    steps:
      'Check the expiry with nsc describe account.\nSet a later one with nsc edit account --expiry, then run nsc push. With a memory resolver, update the configuration and reload it.\nRestart the clients that have stopped reconnecting.',
    avoid: 'Do not create a new account instead: streams belong to the account’s key.',
  },
  userJwtExpiring: {
    title: 'User JWTs in {{theAccount}} expire soon',
    evidence: 'Connected users: {{users}} ({{number}} in all). First expiry: {{expires}}.',
    risk: 'Servers will then disconnect these users and refuse their credentials.',
    steps:
      'Open Clients to see which applications sign in as these users.\nSet a later expiry with nsc edit user --expiry, and deploy the new credentials.\nReconnect the clients: a connection keeps the JWT that it signed in with.',
    avoid: 'Do not revoke the users before their clients have the new credentials.',
  },
  userJwtExpired: {
    title: 'User JWTs in {{theAccount}} have expired',
    evidence:
      'Users who have not connected with a new JWT yet: {{users}} ({{number}} in all). First expiry: {{expires}}.',
    risk: 'Servers have disconnected these users and refuse their old credentials.',
    steps:
      'Open Clients and check the closed connections of these users.\nSet a later expiry with nsc edit user --expiry, deploy the new credentials and restart the clients.',
    avoid: 'Do not hand out another user’s credentials instead.',
  },
  authCalloutDown: {
    title: 'Sign-ins time out, and no auth callout service is connected',
    evidence:
      'Sign-ins refused after waiting about {{waited}}: {{refused}}. No client subscribes to $SYS.REQ.USER.AUTH.',
    risk: 'Clients that the auth callout checks cannot connect or reconnect. Open connections keep working.',
    steps:
      'Check whether the auth callout service is running, and read its log.\nStart it, and make sure that its own user can sign in.\nIf you use no auth callout, check the servers’ CPU and network: sign-ins are too slow.',
    avoid: 'Do not restart servers or kick clients: they could not sign in again.',
  },
  signInsFailing: {
    title: '{{subject}} is refusing the sign-ins of many users',
    evidence: 'Sign-ins refused in the last minute: at least {{refused}}. Users: {{users}}. Addresses: {{addresses}}.',
    risk: 'If these are your applications, they cannot connect or reconnect. If not, someone may be trying credentials.',
    steps:
      'Open Activity to see the refused clients.\nIf they are yours, check the latest change to users, passwords or account JWTs, and the auth callout service if there is one.\nIf they are not, block their addresses in the firewall.',
    avoid: 'Do not restart servers or kick clients: they may not be able to sign in again.',
  },
  signInsRefused: {
    title: 'Sign-ins of {{user}} keep being refused',
    evidence:
      'Sign-ins refused in the last {{window}}: at least {{refused}}. Latest: {{last}}. Addresses: {{addresses}}.',
    risk: 'An application cannot connect, or someone is guessing credentials.',
    steps:
      'Check that your auth callout service is running. The refusals come after about {{waited}}, and no client subscribes to $SYS.REQ.USER.AUTH, so the credentials may well be right.\nOpen Activity to see the client’s name and library.\nIf it is yours, give it valid credentials. If not, block its address in the firewall.',
    avoid: 'Do not change the user’s password before you know which other applications use it.',
  },
  clientPortProbed: {
    title: 'Connections to {{subject}} keep ending without a sign-in',
    evidence:
      'Connections that sent something other than CONNECT in the last {{window}}: at least {{refused}}. Addresses: {{addresses}}.',
    risk: 'No user was refused, but the servers log each as an authentication error. Possible causes: a load balancer’s HTTP or TLS probes, a port scanner, or a client with the wrong port or TLS mode.',
    steps:
      'Find out what runs at these addresses.\nIf it is a load balancer, point its probes at /healthz on the monitoring port.',
    avoid: 'Do not block these addresses yet: a load balancer also carries your clients.',
  },
} as const;
