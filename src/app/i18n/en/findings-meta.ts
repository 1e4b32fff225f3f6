/** The texts of findings: see `describeFinding`. Each line of `steps` is a step. */
export default {
  metaLeaderless: {
    title: 'The meta group has no leader',
    evidence: '{{have}}/{{of}} peers up, {{need}} needed.',
    risk: 'Nothing can be created or changed. Existing streams keep working.',
    steps: 'If this persists, restart the missing servers with their data.',
    avoid: 'Do not remove peers.',
  },
  metaNoQuorum: {
    title: 'The meta group has lost quorum',
    evidence: '{{have}}/{{of}} peers up, {{need}} needed. Missing: {{servers}}.',
    risk: 'Nothing can be created or changed.',
    steps: 'Restart the missing peers with their names and data.',
    avoid: 'Do not remove peers or wipe disks.',
  },
  metaOneShort: {
    title: 'The meta group has no fault tolerance left',
    evidence: '{{have}}/{{of}} peers up, {{need}} needed. Missing: {{servers}}.',
    risk: 'One more failure stops all administration.',
    steps: 'Bring the missing peers back.',
    avoid: 'Do not restart another server.',
  },
  metaRescue: {
    title: 'The meta group is running without a majority',
    evidence: '{{have}}/{{of}} peers up, {{need}} needed.',
    risk: 'If the failed servers return now, there can be two meta groups.',
    steps: 'Remove the failed servers within five minutes of the rescue.',
    avoid: 'Do not start any of them meanwhile.',
  },
  apiLimitReached: {
    title: '{{subject}} is dropping JetStream API requests',
    evidence: 'Its queue reached the limit. Requests dropped: {{dropped}}.',
    risk: 'Dropped requests never get a response.',
    steps: 'Find the clients that send the most requests.',
    avoid: 'Do not step down the meta leader: the load follows it.',
  },
} as const;
