# The fake WAHA. Like the real image it has curl, and runs as root. The context is tests/.
ARG BASE_IMAGE
FROM $BASE_IMAGE AS packages
ARG HTTPX
RUN python3 -m venv /venv && /venv/bin/pip install --target /packages "$HTTPX"

FROM node:22-bookworm
COPY --from=packages /packages /app
COPY support /app/tests/support
COPY deploy/waha.py /app/
ARG STORE_VERSION
ENV STORE_VERSION=$STORE_VERSION
CMD ["python3", "/app/waha.py"]
