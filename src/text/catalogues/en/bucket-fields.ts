/** The fields and validation messages of key-value buckets and object stores. */
export default {
  title: {
    keyValue: 'New key-value bucket',
    objects: 'New object store',
  },
  made: 'The bucket is stored as stream {{name}}, with the settings that clients expect.',
  start: 'Create a bucket instead',
  startHelp: 'Buckets are streams that clients use to store key-value pairs or files.',
  open: {
    keyValue: 'Key-value bucket…',
    objects: 'Object store…',
  },
  label: {
    name: 'Bucket name',
    description: 'Description',
    storage: 'Storage',
    replicas: 'Replicas',
    history: 'History',
    ttl: 'TTL',
    maxBytes: 'Maximum bucket size',
    maxValueSize: 'Maximum value size',
    markerTtl: 'Limit marker TTL',
    compression: 'Compression',
    placement: 'Placement',
    metadata: 'Metadata',
  },
  help: {
    name: 'Use letters, digits, hyphens and underscores.',
    description: 'Optional note, shown in lists.',
    storage: 'Data in memory is lost if all servers with a replica stop.',
    replicas: 'Each replica is on a different server. R3 tolerates 1 server failure and R5 tolerates 2.',
    history: 'The number of revisions kept per key, from 1 to 64.',
    ttl: 'Data older than this is removed, for example 36h or 30d. Leave empty for no expiry.',
    maxBytes:
      'Size limit per replica, including all revisions, for example 10GiB. A full bucket rejects writes. Leave empty for no limit.',
    maxValueSize: 'Values larger than this are rejected, for example 1MiB. Leave empty to use the server limit.',
    markerTtl: 'When a key expires, a marker notifies watchers and is kept for this long (2.11+).',
    compression: 'Compresses data on disk. Uses less space and more CPU.',
    placement: 'Restricts which servers can hold replicas.',
    metadata: 'Custom key-value pairs for your own tools and notes.',
  },
  rule: {
    bucketName: 'Enter a name that contains only letters, digits, hyphens and underscores.',
    historyRange: 'History must be between 1 and {{most}}.',
  },
} as const;
