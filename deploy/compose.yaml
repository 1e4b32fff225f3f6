# Three NATS servers and Conclave at http://localhost:4280. See docs/operate/containers.md.
name: conclave

x-server: &server
  image: nats:2.14-alpine
  restart: unless-stopped
  entrypoint:
    - nats-server
    - --jetstream
    - --store_dir=/data
    - --http_port=8222
    - --cluster_name=compose
    - --cluster=nats://0.0.0.0:6222
    - --routes=nats://n1:6222,nats://n2:6222,nats://n3:6222

services:
  n1:
    <<: *server
    command: [--name=n1]
    volumes: ['n1:/data']
    ports: ['127.0.0.1:4222:4222']
  n2:
    <<: *server
    command: [--name=n2]
    volumes: ['n2:/data']
  n3:
    <<: *server
    command: [--name=n3]
    volumes: ['n3:/data']

  conclave:
    build: { context: .., dockerfile: deploy/Dockerfile }
    image: localhost/conclave:0.4.0
    pull_policy: build
    restart: unless-stopped
    environment:
      CONCLAVE_SERVER: n1,n2,n3
      CONCLAVE_MONITOR: n1,n2,n3
      CONCLAVE_ADMIN_PASSWORD_FILE: /run/secrets/admin-password
      # The port is published to this machine only.
      CONCLAVE_ALLOW_HTTP: 'true'
    ports: ['127.0.0.1:4280:4280']
    secrets: [admin-password]
    volumes: ['state:/var/lib/conclave']
    read_only: true
    cap_drop: [ALL]
    security_opt: ['no-new-privileges:true']
    mem_limit: 512m

secrets:
  admin-password: { file: secrets/admin-password }

volumes: { n1: {}, n2: {}, n3: {}, state: {} }
