/** The lists of KV buckets and object stores. Columns are named as in `nats kv` and `nats object`. */
export default {
  keyValue: {
    title: 'KV buckets',
    count_one: '{{count}} bucket',
    count_other: '{{count}} buckets',
    create: 'New KV bucket…',
    none: 'No KV buckets',
    noneBody:
      'A KV bucket stores values by key, in a stream whose name starts with KV_. The responding servers report no such stream.',
    note: 'Keys includes deleted keys, because each leaves a marker. Values counts all stored revisions and these markers.',
  },
  objects: {
    title: 'Object stores',
    count_one: '{{count}} object store',
    count_other: '{{count}} object stores',
    create: 'New object store…',
    none: 'No object stores',
    noneBody:
      'An object store keeps files as chunks, in a stream whose name starts with OBJ_. The responding servers report no such stream.',
    note: 'Servers do not count the objects in a store. Size includes metadata and the chunks of unfinished uploads.',
  },
  filter: 'Filter buckets',
  noneFiltered: 'No buckets match the filter',
  unseen: 'This user cannot see buckets of {{accounts}} on servers that are not responding.',
  bucket: 'Bucket',
  keys: 'Keys',
  values: 'Values',
  messages: 'Stream messages',
  history: 'History',
  ttl: 'TTL',
  size: 'Size',
  maxBytes: 'Size limit',
  maxValueSize: 'Max value size',
  lastUpdate: 'Last update',
  noLimit: 'none',
  used: '{{share}} of {{limit}} used',
} as const;
