#!/bin/sh
# Upgrades the given servers, one at a time. Each server's name is also that of its host.
#   SERVICE=https://conclave.example.com ./rolling-upgrade.sh n1 n2 n3
# CONCLAVE_TOKEN holds an operator's token. ACCEPT holds options such as "--accept APP/AUDIT".
set -eu

for server in "$@"; do
  conclave maintenance begin "$server" --service "$SERVICE" ${ACCEPT:-}
  ssh "$server" 'sudo apt-get install -y --only-upgrade nats-server && sudo systemctl restart nats-server'
  conclave maintenance end "$server" --service "$SERVICE" --timeout 1h
done
