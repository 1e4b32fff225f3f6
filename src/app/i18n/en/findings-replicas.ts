/** The texts of findings: see `describeFinding`. Each line of `steps` is a step. */
export default {
  streamUnreachable: {
    title_one: '{{subject}} is unavailable',
    title_other: '{{subject}} are unavailable',
    evidence: 'No replica is on a responding server. Missing: {{servers}}.',
    risk: 'Nothing can be read or written. The data is not lost.',
    steps: 'Restart the missing servers.',
    avoid: 'Do not remove the missing servers: they hold the only replicas.',
  },
  streamOffline: {
    title_one: '{{subject}} is offline on its servers',
    title_other: '{{subject}} are offline on their servers',
    evidence: 'The servers report: {{reason}}',
    risk: 'Nothing can be read or written. The data is still there.',
    steps: 'Run the servers on the version that created the stream, or a later one.',
    avoid: 'Do not edit, purge or delete the stream.',
  },
  streamNoQuorum: {
    title_one: '{{subject}} has lost quorum',
    title_other: '{{subject}} have lost quorum',
    evidence: 'Missing: {{servers}}.',
    risk: 'Writes fail. The data is intact.',
    steps: 'Restart the missing servers.',
    avoid: 'Do not remove peers.',
  },
  streamLeaderless: {
    title_one: '{{subject}} has no leader',
    title_other: '{{subject}} have no leader',
    evidence: '{{have}}/{{of}} replicas respond, which is enough for an election.',
    risk: 'Writes fail.',
    steps: 'Check that the stream’s servers have free storage, then restart one of them.',
    avoid: 'Do not delete the stream or remove peers.',
  },
  streamReduced: {
    title_one: '{{subject}} is under-replicated',
    title_other: '{{subject}} are under-replicated',
    evidence: 'Reads and writes still work.',
    risk: 'The next failure may stop writes.',
    steps: 'Bring the missing replica back.',
    avoid: 'Do not restart another server.',
  },
} as const;
