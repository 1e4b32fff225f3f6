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
  if has_export '$SYS.REQ.ACCOUNT.*.*'; then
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

# A tenant without the service imports its own JSZ. nsc's default export lets each account import its own requests.
tenant() {
  own='$SYS.REQ.ACCOUNT.'$(key_of "$1").JSZ
  if has_export '$SYS.REQ.ACCOUNT.*.*'; then
    nsc add import --account "$1" --src-account "$(key_of SYS)" --remote-subject "$own" --name "$own" --service
  else
    has_export '$SYS.REQ.ACCOUNT.*.JSZ' ||
      nsc add export --account SYS --subject '$SYS.REQ.ACCOUNT.*.JSZ' --private --service --response-type Stream
    activate SYS "$1" "$own" "$own"
  fi
}

# share FROM TO SUBJECT LOCAL_SUBJECT [OPTIONS OF THE EXPORT]
# The export is private, because any account of the operator could import a public one.
share() {
  from=$1 to=$2 subject=$3 local_subject=$4
  shift 4
  has_export "$subject" "$from" || nsc add export --account "$from" --subject "$subject" --private "$@"
  activate "$from" "$to" "$subject" "$local_subject"
}

# activate FROM TO SUBJECT LOCAL_SUBJECT
activate() {
  nsc generate activation --account "$1" --subject "$3" --target-account "$(key_of "$2")" --output-file "$temp/token"
  nsc add import --account "$2" --token "$temp/token" --name "$4" --local-subject "$4"
  rm "$temp/token"
}

# has_export SUBJECT [ACCOUNT]
has_export() {
  nsc describe account --name "${2-SYS}" --field nats.exports | grep -qF "\"$1\""
}

key_of() {
  nsc describe account --name "$1" --field sub | tr -d '"'
}

temp=$(mktemp -d)
trap 'rm -r "$temp"' EXIT

case "$#:${1-}" in
  1:system-user) system_user ;;
  2:access) access "$2" ;;
  2:tenant) tenant "$2" ;;
  1:audit) audit ;;
  1:observers) observers ;;
  *)
    echo 'Usage: sh accounts.sh system-user | access ACCOUNT | tenant ACCOUNT | audit | observers' >&2
    exit 2
    ;;
esac
