# Four validators on one machine, each a container: a network for rehearsals. The first start founds it.
#
#   docker compose -f ops/docker/compose.yaml up --build
#   docker compose -f ops/docker/compose.yaml exec city psephos status --home /data/city
#
# An institution's own node is one container of the same image with a home of its own: docs/guides/operators.md, section "Installing".
name: psephos

x-node: &node
  image: psephos
  volumes: [homes:/data]
  depends_on:
    founding: { condition: service_completed_successfully }
  restart: on-failure:10
  stop_grace_period: 30s
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: [no-new-privileges:true]

services:
  founding:
    image: psephos
    build: { context: ../.., dockerfile: ops/docker/Dockerfile }
    entrypoint: [found-psephos, /data]
    command: []
    volumes: [homes:/data]

  city:
    <<: *node
    command: [start, --home, /data/city]
    healthcheck: { test: [CMD, psephos, status, --home, /data/city] }
    ports: ['127.0.0.1:7001:7000']
  university:
    <<: *node
    command: [start, --home, /data/university]
    healthcheck: { test: [CMD, psephos, status, --home, /data/university] }
    ports: ['127.0.0.1:7002:7000']
  bar:
    <<: *node
    command: [start, --home, /data/bar]
    healthcheck: { test: [CMD, psephos, status, --home, /data/bar] }
    ports: ['127.0.0.1:7003:7000']
  paper:
    <<: *node
    command: [start, --home, /data/paper]
    healthcheck: { test: [CMD, psephos, status, --home, /data/paper] }
    ports: ['127.0.0.1:7004:7000']

volumes:
  homes:
