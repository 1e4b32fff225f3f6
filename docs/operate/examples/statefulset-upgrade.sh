#!/bin/sh
# Replaces the pods of a StatefulSet, one at a time. Each server's name is that of its pod.
# Give the StatefulSet "updateStrategy: { type: OnDelete }" before you change its image, and then run:
#   SERVICE=https://conclave.example.com ./statefulset-upgrade.sh nats
# CONCLAVE_TOKEN holds an operator's token. ACCEPT holds options such as "--accept APP/AUDIT".
# The NATS chart has no system user by default. The meta leader then cannot step down before its pod is deleted, and
# --accept-meta-election allows that. With a system user, the option changes nothing.
set -eu

replicas=$(kubectl get statefulset "$1" -o 'jsonpath={.spec.replicas}')
for ordinal in $(seq $((replicas - 1)) -1 0); do
  pod="$1-$ordinal"
  conclave maintenance begin "$pod" --service "$SERVICE" --accept-meta-election ${ACCEPT:-}
  kubectl delete pod "$pod"
  conclave maintenance end "$pod" --service "$SERVICE" --timeout 1h
done
