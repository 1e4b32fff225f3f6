/** The state of the service's webhook, and those of its messages that are not about a finding. */
export default {
  none: 'No one is notified of incidents while this page is closed. For that, run the Conclave service with a webhook.',
  none_service:
    'No one is notified of incidents while no page is open. For that, start the service with --webhook-file.',
  unknown: 'The state of the webhook is unknown.',
  level: {
    critical: 'Critical incidents and lost servers are sent to a webhook',
    P2: 'P1 and P2 incidents are sent to a webhook',
  },
  failing: 'The webhook is failing, so no one is notified of incidents',
  lastSuccess: 'Last delivery {{age}} ago',
  noSuccess: 'Nothing delivered yet',
  lastFailure: 'Last failure {{age}} ago',
  waiting_one: '{{count}} message waiting',
  waiting_other: '{{count}} messages waiting',
  dropped_one: '{{count}} message discarded',
  dropped_other: '{{count}} messages discarded',
  cause: {
    status: 'The receiver responded with HTTP {{status}}.',
    redirect: 'The receiver responded with a redirect (HTTP {{status}}), which is not followed.',
    timeout: 'The receiver did not respond in time.',
    network: 'The connection to the receiver failed ({{code}}).',
    file: 'The file with the URL or the authorization is missing or invalid.',
  },
  test: {
    send: 'Send test message',
    sending: 'Sending…',
    delivered: 'The receiver accepted the test message.',
    failed: 'The test message was not delivered.',
    unknown: 'The service did not respond, so the outcome is unknown.',
  },
  acknowledged: '{{person}} has acknowledged it.',
  joined: 'Newly affected: {{subject}} ({{added}} new, {{total}} in all).',
  testMessage: {
    title: 'Test message from Conclave',
    evidence: '{{person}} sent it from the overview. It is not about an incident.',
  },
  noSession: {
    title: 'Conclave cannot connect to the cluster',
    evidence: 'No attempt to sign in has completed.',
    risk: 'The whole cluster may be down. No other problem can be detected.',
    step: 'Check whether clients can reach the cluster.',
  },
} as const;
