# The fake WAHA. Like the real image it has curl, and runs as root. The context is tests/.
ARG BASE_IMAGE
FROM $BASE_IMAGE AS packages
ARG HTTPX
RUN python3 -m venv /venv && /venv/bin/pip install --target /packages "$HTTPX"

FROM node:26-trixie
# Debian's own Python is too old for tests/support.
COPY --from=packages /usr/local /usr/local
COPY --from=packages /packages /app
COPY support /app/tests/support
COPY deploy/waha.py /app/
ARG STORE_VERSION
ENV STORE_VERSION=$STORE_VERSION
CMD ["python3", "/app/waha.py"]
