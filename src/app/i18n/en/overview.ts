/** The overview page: its verdict, figures and problems. */
export default {
  title: 'Overview',
  /** The overview's first word. */
  verdict: {
    healthy: 'Healthy',
    degraded: 'Degraded',
    outage: 'Outage',
    settling: 'Settling',
    checking: 'Checking',
    unknown: 'Unknown',
  },
  tile: {
    responding: 'responding',
    available: 'available',
    cpu: 'CPU {{percent}}%',
    stored: '{{messages}} messages',
    peak: 'peak {{rate}}/s',
    of: '{{unit}} of {{limit}}',
  },
  sentence: {
    lost: {
      link: 'Disconnected from the cluster. Its current state is unknown.',
      engine: 'The background worker is not responding. The cluster’s current state is unknown.',
      engine_service: 'This page gets no data from the Conclave service. The cluster’s current state is unknown.',
      rest: 'Showing the last known data.',
    },
    noServers: 'No server has responded yet.',
    allUp: '{{servers}}/{{servers}} servers responding, {{streams}}/{{streams}} streams available.',
    serversUp: '{{servers}}/{{servers}} servers responding.',
    problems_one: '{{count}} open problem.',
    problems_other: '{{count}} open problems.',
    details: 'See Streams and Meta group for details.',
    silent: '{{servers}} has not responded for {{age}}.',
    silentSeveral: '{{servers}} have not responded for up to {{age}}.',
    neverHeard_one: '{{servers}} is in the cluster but has not responded since Conclave connected.',
    neverHeard_other: '{{servers}} are in the cluster but have not responded since Conclave connected.',
    leaving_one: '{{servers}} is in lame duck mode: it responds until it exits but accepts no new work.',
    leaving_other: '{{servers}} are in lame duck mode: they respond until they exit but accept no new work.',
    onlyThere_one: '{{count}} stream is unavailable: its only replica is on {{server}}.',
    onlyThere_other: '{{count}} streams are unavailable: their only replica is on {{server}}.',
    allThere_one: '{{count}} stream is unavailable: it has no replica on a responding server.',
    allThere_other: '{{count}} streams are unavailable: they have no replica on a responding server.',
    gone_one: '{{count}} stream is unavailable.',
    gone_other: '{{count}} streams are unavailable.',
    noQuorum_one: '{{count}} stream has lost quorum; writes fail.',
    noQuorum_other: '{{count}} streams have lost quorum; writes fail.',
    leaderless_one: '{{count}} stream has no leader; writes fail.',
    leaderless_other: '{{count}} streams have no leader; writes fail.',
    electing_one: '{{count}} stream is electing a leader; writes are paused.',
    electing_other: '{{count}} streams are electing leaders; writes are paused.',
    metaNone: 'No responding server is in a meta group.',
    /** `only`: there is one meta group. `plain` and `domain`: one of several, without or with a domain. */
    meta: {
      only: {
        electing: 'The meta group is electing a leader; nothing can be created or changed until it has one.',
        noQuorum:
          'The meta group has lost quorum ({{have}}/{{of}} peers up, {{need}} needed); nothing can be created or changed.',
        unknown: 'The meta leader is unknown.',
      },
      plain: {
        electing:
          'The meta group without a domain is electing a leader; nothing can be created or changed there until it has one.',
        noQuorum:
          'The meta group without a domain has lost quorum ({{have}}/{{of}} peers up, {{need}} needed); nothing can be created or changed there.',
        unknown: 'The leader of the meta group without a domain is unknown.',
      },
      domain: {
        electing:
          'The meta group of domain {{domain}} is electing a leader; nothing can be created or changed there until it has one.',
        noQuorum:
          'The meta group of domain {{domain}} has lost quorum ({{have}}/{{of}} peers up, {{need}} needed); nothing can be created or changed there.',
        unknown: 'The meta leader of domain {{domain}} is unknown.',
      },
    },
    reading: 'Streams are loading ({{share}}).',
    readingConsumers: 'Consumers are loading ({{share}}).',
    none: 'There are no streams.',
    noneKnown: 'No streams found.',
    /** `first`: all servers are up. `further`: at least one is already missing. */
    survive: {
      first_one: '{{count}} replicated stream tolerates any one server failure.',
      first_other: 'All {{count}} replicated streams tolerate any one server failure.',
      further_one: '{{count}} replicated stream tolerates one more server failure.',
      further_other: 'All {{count}} replicated streams tolerate one more server failure.',
    },
    /** An item of the `servers` list in `nextLosses`. */
    onServer: '{{streams}} on {{server}}',
    single_one: '{{count}} stream is not replicated.',
    single_other: '{{count}} streams are not replicated.',
    nextLoss_one: 'Losing {{servers}} would stop {{count}} replicated stream.',
    nextLoss_other: 'Losing {{servers}} would stop {{count}} replicated streams.',
    nextLossAlso_one: 'Losing {{servers}} as well would stop {{count}} replicated stream.',
    nextLossAlso_other: 'Losing {{servers}} as well would stop {{count}} replicated streams.',
    nextLosses: 'Losing one server would stop replicated streams ({{servers}}).',
    nextLossesAlso: 'Losing one more server would stop replicated streams ({{servers}}).',
    metaNext: 'Losing {{servers}} would stop the meta group.',
    metaNextOfSeveral: 'Losing {{servers}} would stop a meta group.',
    unheard: 'The state of {{servers}} is unknown.',
    unknown_one: '{{count}} stream is in an unknown state.',
    unknown_other: '{{count}} streams are in an unknown state.',
    unseen: 'Streams of {{accounts}} on servers that are not responding are not visible.',
    unsure: 'The list of streams in {{accounts}} may be incomplete.',
  },
  problems: {
    title: 'Problems',
    quiet: 'cleared {{age}} ago',
    lastSeen: 'last seen {{age}} ago',
    firstSeen: 'first seen {{time}}',
  },
  latestIncident: 'Latest incident',
} as const;
