apiVersion: jetstream.nats.io/v1beta2
kind: Stream
metadata:
  name: next
spec:
  name: NEXT
  description: "Of next week"
  subjects:
    - "next.>"
  retention: limits
  storage: file
  replicas: 3
  maxAge: "36h"
  maxBytes: 1073741824
  discard: old