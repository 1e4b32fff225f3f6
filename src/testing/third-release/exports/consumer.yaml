apiVersion: jetstream.nats.io/v1beta2
kind: Consumer
metadata:
  name: orders-packer
spec:
  streamName: ORDERS
  durableName: packer
  deliverPolicy: all
  ackPolicy: explicit
  ackWait: ""
  replayPolicy: instant