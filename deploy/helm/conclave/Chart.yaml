apiVersion: v2
name: conclave
description: An administration console for NATS JetStream clusters
type: application
version: 0.4.0
appVersion: 0.4.0
