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
  ruleFailed: {
    title: 'Conclave cannot run all of its checks',
    evidence: 'Rules that fail: {{rules}}. The first error: {{error}}',
    risk: 'The problems that these rules look for are neither raised nor cleared.',
    steps:
      'Report the error as a bug in Conclave, with the version of your servers.\nReload the page, or restart the Conclave service.',
    avoid: 'Do not change the cluster because of this: the fault is in Conclave.',
  },
} as const;
