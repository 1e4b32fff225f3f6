/** What a wall says about itself: why it has no data, and what somebody should put right. */
export default {
  connecting: 'Connecting…',
  notLive: 'NOT LIVE',
  lastData: 'Last data: {{time}}',
  drawingFailed: 'The wall could not be drawn. Retrying…',
  otherUser: 'To change the user, add #sign-out to the address.',
  reason: {
    network: 'This screen has no network.',
    serviceDown: 'The Conclave service is unreachable.',
    serviceSilent: 'The service or the network is not responding.',
    unknownCluster: 'The service has no such cluster.',
    otherVersion: 'The service runs another version.',
    worker: 'The background worker is not responding.',
    rejected: 'The cluster rejects this wall’s credentials.',
    rejected_service: 'The cluster rejects the service’s credentials.',
    cluster: 'The cluster is unreachable.',
    cluster_service: 'The service cannot reach the cluster.',
    noResponses: 'No server is responding.',
  },
  withoutUrl: {
    unreachable: 'Could not connect to the server',
    portClosed: 'Nothing listens at the server’s address',
    unknownHost: 'The server’s host name is unknown',
    timedOut: 'The server did not respond in time',
    notClientPort: 'The server’s port is not for NATS clients',
    tlsNotOffered: 'The server does not offer TLS',
    handshakeFirst: 'The server expects the TLS handshake first',
    handshakeNotFirst: 'The server does not accept the TLS handshake first',
    unknownCa: 'The server’s certificate is not trusted',
    selfSigned: 'The server’s certificate counts as self-signed',
    certificateUnfit: 'The certificate is not valid for a server',
    certificateName: 'The server’s certificate is for another name',
    certificateDates: 'The server’s certificate is not valid at this time',
    clientCertificateMissing: 'The server requires a client certificate',
    clientCertificateRejected: 'The server rejected the client certificate',
  },
  next: {
    retry: 'Retrying…',
    reload: 'Loading it…',
    address: 'Check the address.',
  },
  denial: {
    revoked: {
      title: 'This wall was revoked',
      next: 'Set up a new wall in the console and open its address here.',
    },
    usedAddress: {
      title: 'This address is used or expired',
      next: 'Get a new address in the console and open it here.',
    },
    notSignedIn: {
      title: 'This wall is not signed in',
      next: 'Get a new address in the console and open it here.',
    },
    person: {
      title: 'This browser is not signed in',
      next: 'Set up a wall in the console and open its address here.',
    },
  },
  notice: {
    unknown_one: 'Unknown parameter: {{parameters}}',
    unknown_other: 'Unknown parameters: {{parameters}}',
    invalid_one: 'Invalid value ignored: {{parameters}}',
    invalid_other: 'Invalid values ignored: {{parameters}}',
    clock: {
      service: {
        ahead: 'This screen’s clock is {{amount}} ahead of the service',
        behind: 'This screen’s clock is {{amount}} behind the service',
      },
      servers: {
        ahead: 'This screen’s clock is {{amount}} ahead of the servers',
        behind: 'This screen’s clock is {{amount}} behind the servers',
      },
    },
    unsafe: 'Observers are not safe on nats-server {{version}}: upgrade',
    notStored: 'The sign-in will not survive a restart',
  },
  offline: {
    unreachable: 'This screen cannot reach {{host}}.',
    missing: '{{host}} has no wall at this address.',
  },
  signIn: {
    kept: 'The observer’s credentials are kept in this browser, encrypted. To remove them, add #sign-out to the address.',
    notKept:
      'Over HTTP, credentials cannot be kept. Use HTTPS or the Conclave service for a wall that starts unattended.',
    tenant: {
      title: 'Signed out: this user sees only its own account',
      body: 'A wall shows the whole cluster. Sign in as an observer, or use the Conclave service with the monitoring ports.',
    },
    system: {
      title: 'Signed out: this user is in the system account',
      body: 'Whoever gets at this screen could change the cluster with it, whatever its permissions. Sign in as an observer.',
    },
    unknown: {
      title: 'Signed out: this user may be in the system account',
      body: 'The servers did not report its account or the system account. Observers need ACCOUNTZ or VARZ, and nats-server 2.10 or newer. For older servers, use the Conclave service.',
    },
  },
} as const;
