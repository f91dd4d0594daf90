# Stand-ins for the third-party images, with the users, paths and entry points of the real ones.
# The context is the folder that stand_ins.py fills.

FROM scratch AS python
ARG FOLDER
ADD $FOLDER/debian.tar /
COPY $FOLDER/python /usr/local
COPY $FOLDER/wheels /wheels
ENV PIP_NO_INDEX=1 PIP_FIND_LINKS=/wheels UV_OFFLINE=1 UV_FIND_LINKS=/wheels

# Without Node.js, which the fake WAHA does not run.
FROM scratch AS node
ADD servers.tar /

FROM node AS redis
WORKDIR /data
ENTRYPOINT ["sh", "-c", "exec gosu redis \"$@\" --protected-mode no", "sh"]

FROM node AS rabbitmq
ENV PATH=/usr/lib/rabbitmq/bin:$PATH HOME=/var/lib/rabbitmq LANG=C.UTF-8
RUN mkdir -p /etc/rabbitmq/conf.d && echo "log.console = true" >/etc/rabbitmq/conf.d/10-defaults.conf
ENTRYPOINT ["gosu", "rabbitmq"]
CMD ["rabbitmq-server"]

FROM node AS conda
COPY conda /opt/conda
ENV PATH=$PATH:/opt/conda/bin

FROM conda AS caddy
ENV XDG_DATA_HOME=/data XDG_CONFIG_HOME=/config
CMD ["caddy", "run", "--config", "/etc/caddy/Caddyfile", "--adapter", "caddyfile"]

FROM conda AS bucket
WORKDIR /data
ENTRYPOINT ["weed"]

FROM conda AS postgres
ENV PGDATA=/var/lib/postgresql/18/docker LANG=C.UTF-8
RUN useradd postgres && install -d -o postgres /var/lib/postgresql
COPY --chmod=755 <<'END' /entrypoint
#!/bin/sh
set -e
if [ ! -s "$PGDATA/PG_VERSION" ]; then
    initdb --auth-local=trust --auth-host=scram-sha-256
    echo "host all all all scram-sha-256" >>"$PGDATA/pg_hba.conf"
    echo "listen_addresses = '*'" >>"$PGDATA/postgresql.conf"
    pg_ctl --wait --options="-c listen_addresses=''" start
    psql --set=ON_ERROR_STOP=1 --file=/docker-entrypoint-initdb.d/init.sql
    pg_ctl --wait stop
fi
exec "$@"
END
STOPSIGNAL SIGINT
ENTRYPOINT ["gosu", "postgres", "/entrypoint"]
CMD ["postgres"]
