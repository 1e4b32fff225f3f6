#!/bin/sh
# The accounts of accounts.conf in operator mode, for the current operator of nsc, whose system account is called SYS.
# Credentials are written to the current folder. Nothing reaches the servers before "nsc push --all".
set -eu

system_user() {
  nsc add user --account SYS --name admin
  nsc generate creds --account SYS --name admin --output-file sys.creds
}

access() {
  share "$1" SYS '$JS.API.>' "$1"'.$JS.API.>' --service --response-type Stream
  share "$1" SYS '$JS.EVENT.ADVISORY.>' "$1"'.$JS.EVENT.ADVISORY.>'
}

audit() {
  nsc add account --name AUDIT
  nsc edit account --name AUDIT --js-disk-storage 1G
  share AUDIT SYS 'audit.console.>' 'audit.console.>' --service
  nsc add user --account AUDIT --name auditor
  nsc generate creds --account AUDIT --name auditor --output-file auditor.creds
}

observers() {
  if nsc describe account --name SYS --field nats.exports | grep -qF '"$SYS.REQ.ACCOUNT.*.*"'; then
    echo 'SYS exports $SYS.REQ.ACCOUNT.*.*, which overlaps an export for observers. If no account imports it, run:' >&2
    echo "  nsc delete export --account SYS --subject '\$SYS.REQ.ACCOUNT.*.*'" >&2
    exit 1
  fi
  nsc add account --name MON
  for request in \
    '$SYS.REQ.SERVER.*.VARZ' '$SYS.REQ.SERVER.*.JSZ' '$SYS.REQ.SERVER.*.STATSZ' '$SYS.REQ.SERVER.*.HEALTHZ' \
    '$SYS.REQ.SERVER.*.ROUTEZ' '$SYS.REQ.SERVER.*.GATEWAYZ' '$SYS.REQ.SERVER.*.LEAFZ' '$SYS.REQ.SERVER.*.RAFTZ' \
    '$SYS.REQ.SERVER.*.IPQUEUESZ' '$SYS.REQ.SERVER.*.ACCOUNTZ' '$SYS.REQ.SERVER.*.IDZ' '$SYS.REQ.ACCOUNT.*.JSZ' \
    '$SYS.REQ.ACCOUNT.*.STATZ'; do
    share SYS MON "$request" "$request" --service --response-type Stream
  done
  for event in \
    '$SYS.SERVER.*.STATSZ' '$SYS.SERVER.*.SHUTDOWN' '$SYS.SERVER.*.LAMEDUCK' \
    '$JS.EVENT.ADVISORY.DOMAIN.LEADER_ELECTED' \
    '$JS.EVENT.ADVISORY.STREAM.LEADER_ELECTED.>' '$JS.EVENT.ADVISORY.STREAM.QUORUM_LOST.>' \
    '$JS.EVENT.ADVISORY.CONSUMER.LEADER_ELECTED.>' '$JS.EVENT.ADVISORY.CONSUMER.QUORUM_LOST.>' \
    '$JS.EVENT.ADVISORY.SERVER.REMOVED' '$JS.EVENT.ADVISORY.SERVER.OUT_OF_STORAGE' \
    '$JS.EVENT.ADVISORY.SERVER.META_RESCUE' '$JS.EVENT.ADVISORY.API.LIMIT_REACHED'; do
    share SYS MON "$event" "$event"
  done
  nsc add user --account MON --name observer \
    --allow-pub '$SYS.REQ.SERVER.*.*,$SYS.REQ.ACCOUNT.*.JSZ,$SYS.REQ.ACCOUNT.PING.STATZ,$SYS.REQ.USER.INFO' \
    --allow-sub '_INBOX_observer.>,$SYS.SERVER.>,$JS.EVENT.ADVISORY.>'
  nsc generate creds --account MON --name observer --output-file observer.creds
}

# share FROM TO SUBJECT LOCAL_SUBJECT [OPTIONS OF THE EXPORT]
# The export is private, because any account of the operator could import a public one.
share() {
  from=$1 to=$2 subject=$3 local_subject=$4
  shift 4
  key=$(nsc describe account --name "$to" --field sub | tr -d '"')
  nsc add export --account "$from" --subject "$subject" --private "$@"
  nsc generate activation --account "$from" --subject "$subject" --target-account "$key" --output-file "$temp/token"
  nsc add import --account "$to" --token "$temp/token" --name "$local_subject" --local-subject "$local_subject"
  rm "$temp/token"
}

temp=$(mktemp -d)
trap 'rm -r "$temp"' EXIT

case "$#:${1-}" in
  1:system-user) system_user ;;
  2:access) access "$2" ;;
  1:audit) audit ;;
  1:observers) observers ;;
  *)
    echo 'Usage: sh accounts.sh system-user | access ACCOUNT | audit | observers' >&2
    exit 2
    ;;
esac
