# A psephos node. From the top of a checkout:
#
#   docker build -f ops/docker/Dockerfile -t psephos .
#
# The image has Node.js, the compiled program and what it depends on at the versions of package-lock.json.

# The build uses the full image, because the wide kernel needs its C compiler.
FROM node:26.15.1-bookworm AS build
WORKDIR /psephos
# npm ci needs the source, because it compiles the translations.
COPY . .
RUN npm ci --no-audit --no-fund
RUN npm run build && npm prune --omit=dev --no-audit --no-fund

FROM node:26.15.1-bookworm-slim
WORKDIR /psephos
COPY --from=build /psephos/package.json ./
COPY --from=build /psephos/node_modules ./node_modules
COPY --from=build /psephos/dist ./dist
COPY --chmod=755 ops/docker/found.sh /usr/local/bin/found-psephos
RUN chmod 755 dist/program/main.js \
  && ln -s /psephos/dist/program/main.js /usr/local/bin/psephos \
  && install -d -o node -g node -m 700 /data
# Homes are in here, each in a directory of its own.
VOLUME /data
WORKDIR /data
USER node
# Returns the large buffers of a count to the system as soon as they are free.
ENV GLIBC_TUNABLES=glibc.malloc.mmap_threshold=2097152:glibc.malloc.trim_threshold=8388608:glibc.malloc.arena_max=1
EXPOSE 80 443 7000
# Asks the node at the port in its settings. It needs no passphrase.
HEALTHCHECK --interval=60s --timeout=30s --start-period=60s \
  CMD ["psephos", "status", "--home", "/data/node"]
ENTRYPOINT ["psephos"]
CMD ["start", "--home", "/data/node"]
