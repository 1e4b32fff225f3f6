import { defaultReadRate } from '#domain/runs/verification.ts';
import { manualFile } from './manual.ts';
import { accessUsage } from './access/options.ts';

export const defaultPort = 4280;

export const usage = `Serves the Conclave console for NATS clusters, by default on 127.0.0.1.

  conclave                                      use the selected nats context, or 127.0.0.1:4222
  conclave --context prod
  conclave --context prod --context staging     several clusters, with a switch
  conclave --server nats://n1:4222 --creds user.creds
  conclave --server n1 --monitor n1,n2,n3       the whole cluster without a system user
  conclave open --context prod                  print another one-time address
  conclave check --context prod                 print the verdict and the findings
  conclave report --context prod -o prod.html   is it fit for production?
  conclave maintenance begin|end|cancel SERVER  wait until it is safe to stop, or has caught up
  conclave verify STREAM... --context app       compare the messages of a stream's replicas
  conclave state [adopt ID] --context prod      find the state from before a rebuild; stop the service first
  conclave headers nginx|caddy --config FILE    print the security headers for static hosting

Connection. Any user will do, or none; a user of the system account shows the most:
  --context NAME          a nats context, or the path of its file; repeatable
  -s, --server URLS       nats://, tls://, ws:// or wss://, separated by commas
  --creds FILE            a credentials file
  --nkey FILE             an NKey seed
  --user NAME             with --password-file FILE, or NATS_PASSWORD
  --token-file FILE       or NATS_TOKEN
  --tlsca FILE            the CA that signed the servers' certificates
  --tlscert FILE          a client certificate, with --tlskey FILE
  --tlsfirst              for servers with handshake_first
  --inbox-prefix PREFIX   for replies, instead of _INBOX
  --js-domain NAME        an ordinary user's JetStream domain
  --js-api-prefix PREFIX  an imported JetStream API, with --js-event-prefix PREFIX for its advisories
  --account-context NAME  also sign in to an account, to publish and back up; repeatable
  --monitor URLS          the monitoring port of every server, such as n1:8222, separated by commas; repeatable.
                          Alone, it is read-only

With several clusters, each is described by its context alone:
  --context LABEL=NAME          calls the cluster LABEL instead of NAME
  --account-context LABEL=NAME  an account of that cluster
  --monitor LABEL=URLS          its monitoring ports
  --config LABEL=FILE           a config.json for that cluster only

NATS Streaming, to watch it and move it to JetStream:
  --streaming-context NAME       a nats context for its servers, with a user of its account; repeatable.
                                 With several clusters: LABEL=NAME
  --streaming-monitor NAME=URLS  the monitoring port of every server, such as http://stan-0:8222, separated by commas
  --streaming-cluster NAME=ID    its cluster ID, if several are found. With one system, NAME= is optional

Checks and maintenance. "check" exits with 0 good, 1 warning, 2 critical, 3 unknown;
"maintenance" with 0 done, 2 refused, 3 timed out:
  --service URL           the running service, with its token in --token-file FILE or CONCLAVE_TOKEN
  --timeout TIME          default 45s for check, 90s for report, 15m for maintenance
  --json                  check: print JSON
  --accept STREAM         begin: this stream, or ACCOUNT/STREAM, and its consumers may stop; repeatable
  --accept-all            begin: whatever needs the server may stop
  --accept-elections      begin: leaders that cannot be moved may stay
  --accept-meta-election  begin: without a system user, the meta leader may stay
  --for TIME              begin: how long the grant and the mute last; default 1h

The report, from a connection or with --service:
  -o, --output FILE       default: standard output. HTML, or JSON with --json or for a name that ends in .json
  --replace-names         replace names and addresses, for an outside reader
  --for TIME              without --service: watch this long first; the slowest items take 12m

Verifying replicas; exits with 0 if equal, 2 if different, 3 if not verifiable:
  --move-leaders          read each replica while it leads, where no consumer can, as in a work queue
  --rate MIB              MiB a second; default ${String(defaultReadRate)}, 0 for no limit

Service:
  --port NUMBER           default ${String(defaultPort)}; 0 for any free port
  --state FOLDER          audit log and history; default ~/.local/state/conclave/<context>
  --config FILE           a config.json with settings such as audit and embed
  --code-file FILE        a secret CODE; the address /#code=CODE then opens any number of times
  --wall-code-file FILE   a secret CODE for the wall /wall.html?wall=provisioned#code=CODE
  --no-address            print no one-time address, for output that goes to a log
  --wait-for-cluster      keep trying if the first connection fails, instead of exiting
  --pages FOLDER          the built pages; default: those of the package
  --log-format FORMAT     text (default) or json
  -h, --help, --version

Every option can be a variable, such as CONCLAVE_LOG_FORMAT=json or CONCLAVE_ALLOW_HTTP=true. ";" separates the values
of a repeatable one.

${accessUsage}

Notifications and metrics:
  --webhook-file FILE        the URL to which incidents are sent; or CONCLAVE_WEBHOOK_URL
  --webhook-auth-file FILE   its Authorization header; or CONCLAVE_WEBHOOK_AUTH
  --webhook-format FORMAT    json (default), alertmanager or slack
  --webhook-level LEVEL      critical (default): P1 and lost servers; P2: every P2 as well
  --webhook-link URL         where people open the console, for the links in messages
  --metrics-token-file FILE  a bearer token that opens /metrics and nothing else
  --metrics-series NUMBER    also export each stream and consumer, in at most this many series for each cluster

The manual: ${manualFile('contents')}`;
