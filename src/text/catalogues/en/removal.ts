/** What a change removes. */
export default {
  exactly_one: 'Permanently deletes {{count}} message.',
  exactly_other: 'Permanently deletes {{count}} messages.',
  atMost_one: 'Can permanently delete {{count}} message.',
  atMost_other: 'Can permanently delete up to {{count}} messages.',
  between: 'Permanently deletes between {{atLeast}} and {{atMost}} messages.',
  likely_one: 'Permanently deletes about {{count}} message, judging by the average size, and at most {{atMost}}.',
  likely_other: 'Permanently deletes about {{count}} messages, judging by their average size, and at most {{atMost}}.',
  uncounted: 'Can permanently delete an unknown number of messages.',
  rising: 'The count is rising, and may be higher when you confirm.',
  why: {
    streamUpdate: 'The new settings also apply to the messages that are already stored.',
    streamRestore:
      'The servers remove what is older than max_age or its own TTL as soon as it is restored. The backup file keeps it.',
    streamCancelMove:
      'Before nats-server 2.15, a stream’s consumers move apart from it, so its old replica can delete messages that they still need. Cancelling keeps that replica and discards the new one. Compare their message counts on the stream’s page first.',
    consumerCreate:
      'The stream uses Interest retention and has no consumer yet. From now on, it keeps only the messages that this consumer needs.',
    consumerUpdate:
      'The stream keeps a message only until its consumers are done with it. With the new settings, this consumer can give up messages that it has not acknowledged.',
    consumerDelete: 'The stream uses Interest retention, so it does not keep messages that no other consumer needs.',
    consumerReset:
      'The stream does not keep acknowledged messages. The reset acknowledges all those before the new position, including any that reached the maximum number of deliveries.',
  },
  upstreams:
    'Copying a message acknowledges it, so the servers can delete it from {{streams}}. Only a stream with Limits retention keeps acknowledged messages.',
  needsRight: 'This change deletes messages, so it needs the right to purge.',
  positions_one:
    'Consumer {{consumers}} can lose its position, because it is not replicated on all of the stream’s servers. It can then skip messages or deliver them again.',
  positions_other:
    'Consumers {{consumers}} can lose their positions, because they are not replicated on all of their stream’s servers. They can then skip messages or deliver them again.',
  skips_one:
    'Consumer {{consumers}} can start again from the beginning, if it has already moved to the new server. On nats-server 2.11, it can also skip the messages that clients asked for while the move was stuck.',
  skips_other:
    'Consumers {{consumers}} can start again from the beginning, if they have already moved to the new server. On nats-server 2.11, they can also skip the messages that clients asked for while the move was stuck.',
  expires: 'Once the consumer has been inactive for its inactive threshold, the server deletes it with its position.',
  stored: 'Stored messages.',
} as const;
