/** The texts of findings: see `describeFinding`. Each line of `steps` is a step. */
export default {
  streamFull: {
    title_one: '{{subject}} is full and rejecting messages',
    title_other: '{{subject}} are full and rejecting messages',
    evidence: 'A limit is reached, and the discard policy is New.',
    risk: 'Publishers get errors.',
    steps: 'Raise the limit, or free up space by acknowledging, deleting or purging messages.',
    avoid: 'Do not purge messages that consumers still need.',
  },
  streamStalled: {
    title_one: '{{subject}} is not receiving from an upstream',
    title_other: '{{subject}} are not receiving from an upstream',
    evidence: 'The upstream is not in contact.',
    risk: 'New messages are not replicated.',
    steps: 'Check that the upstream exists, has a leader and can be read from this account.',
    avoid: 'Do not purge either stream.',
  },
  consumerStalled: {
    title: '{{subject}} is stalled',
    evidence: 'Outstanding acks at the limit: {{outstanding}}. Unprocessed: {{unprocessed}}.',
    risk: 'No further messages are delivered.',
    steps: 'Check that its clients are running and acknowledging messages.',
    avoid: 'Do not purge the stream.',
  },
  consumerUnbound: {
    title: '{{subject}} has no subscriber',
    evidence: 'Unprocessed: {{unprocessed}}.',
    risk: 'No messages are delivered.',
    steps: 'Start the client that subscribes to its delivery subject.',
    avoid: 'Do not delete it unless its application is permanently gone.',
  },
} as const;
