# The image of one service, on amd64 and arm64:
#   docker build --build-arg SERVICE=messenger --tag ai-platform-messenger .
# BASE_IMAGE is any Debian 12 or newer with Python 3.15 or newer, its venv module and CA
# certificates. To use a private package index, pass pip.conf and uv.toml as build secrets. They
# are not stored in the image.
ARG BASE_IMAGE=python:3.15.3-slim-trixie

FROM ${BASE_IMAGE} AS builder
RUN --mount=type=secret,id=pip.conf,target=/etc/pip.conf \
    python3 -m venv /opt/uv && /opt/uv/bin/pip install --no-cache-dir uv==0.14.1

# The dependencies of the service's extra, from the lock file.
FROM builder AS lists
WORKDIR /source
COPY . .
ARG SERVICE
RUN case "$SERVICE" in \
      gateway | llm-worker | commerce-agent | messenger) ;; \
      *) echo "SERVICE must be gateway, llm-worker, commerce-agent or messenger" && exit 1 ;; \
    esac \
    && mkdir /lists && /opt/uv/bin/uv export --quiet --frozen --no-dev --no-annotate \
         --no-emit-project --extra "$SERVICE" --extra otel --output-file /lists/theirs

# Third-party packages get their own layer, which stays cached when only our code changes. They are
# installed in place: Docker keeps a checksum of every file that is copied between stages in memory.
FROM ${BASE_IMAGE} AS packages
RUN --mount=type=bind,from=builder,source=/opt/uv/bin/uv,target=/usr/local/bin/uv \
    --mount=type=bind,from=lists,source=/lists,target=/lists \
    --mount=type=secret,id=uv.toml,target=/etc/uv/uv.toml \
    uv venv --no-cache /opt/packages \
    && uv pip install --no-cache --compile-bytecode --require-hashes \
         --python /opt/packages --requirements /lists/theirs

# The same for every service, so it is built once.
FROM builder AS platform
WORKDIR /source
COPY . .
RUN --mount=type=secret,id=uv.toml,target=/etc/uv/uv.toml \
    /opt/uv/bin/uv venv /opt/packages \
    && /opt/uv/bin/uv pip install --no-cache --compile-bytecode --no-deps \
         --python /opt/packages --target /opt/platform .

FROM packages
RUN useradd --uid 10001 --no-create-home --shell /usr/sbin/nologin platform \
    && install --directory --owner=platform /media
COPY --from=platform /opt/platform /opt/platform
COPY infra/docker/serve /opt/platform/bin/serve
ARG SERVICE
# /dev/shm is writable even when the root file system is read-only.
ENV SERVICE=${SERVICE} \
    PATH=/opt/platform/bin:/opt/packages/bin:${PATH} \
    PYTHONPATH=/opt/platform \
    PYTHONUNBUFFERED=1 \
    HTTP_HOST=0.0.0.0 \
    METRICS_HOST=0.0.0.0 \
    RUN_DIR=/dev/shm/ai-platform
USER 10001
EXPOSE 8000
HEALTHCHECK --interval=30s --timeout=20s --start-period=10m --retries=3 \
    CMD ["sh", "-c", "exec python -P -S /opt/platform/shared/observability/healthcheck.py $SERVICE"]
CMD ["serve"]
