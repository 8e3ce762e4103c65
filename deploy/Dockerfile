# One image for each service, one for the command, and two for Compose's servers. docker-compose.yml builds them all.
#   docker build -f deploy/Dockerfile --build-arg SERVICE=fraud -t ecom-fraud .
#   docker build -f deploy/Dockerfile --target cli --build-arg POSTGRES_VERSION=16 -t ecom-cli .

# The versions with which an empty volume starts. The command backs up and restores this version of PostgreSQL.
ARG POSTGRES_VERSION=17
ARG RABBITMQ_VERSION=4.3

# Each server's image also has the version that earlier releases ran, and its start script chooses by the data.
# Debian's release is named, because both versions share its libraries, which also define the order of indexed text.
FROM postgres:$POSTGRES_VERSION-trixie AS postgres
COPY --from=postgres:15-trixie /usr/lib/postgresql/15* /usr/lib/postgresql/15/
COPY --from=postgres:15-trixie /usr/share/postgresql/15* /usr/share/postgresql/15/

FROM rabbitmq:$RABBITMQ_VERSION-management AS rabbitmq
COPY --from=rabbitmq:4.2-management /opt /opt/4.2

# The output runs on any processor, so the compiler never needs emulation.
FROM --platform=$BUILDPLATFORM mcr.microsoft.com/dotnet/sdk:11.0 AS sdk
# The code checks are off, so that a new rule or advisory cannot stop the installation of a released version.
# With one heap and two projects at a time, the build's memory does not grow with the number of cores.
ENV PUBLISH_OPTIONS="-c Release -v q --nologo -m:2 -p:RunAnalyzers=false -p:NuGetAudit=false" \
    DOTNET_gcServer=0 DOTNET_gcConcurrent=0 DOTNET_GCgen0size=8000000 DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0 \
    DOTNET_TieredPGO=0 DOTNET_TC_CallCountThreshold=2000 DOTNET_EnableWriteXorExecute=0
WORKDIR /src
# global.json is left out, because it would refuse an older image of this SDK that the machine already has.
COPY Directory.* BannedSymbols.txt .editorconfig Ecom.sln ./

FROM sdk AS deep
COPY deploy/deep deploy/deep
ARG DEEP_MODELS=false
ARG TARGETARCH
RUN --mount=type=cache,id=ecom-nuget,target=/root/.nuget/packages,sharing=locked \
    set -e; \
    mkdir /out; \
    case "$DEEP_MODELS $TARGETARCH" in \
        "true amd64") dotnet build deploy/deep -t:LayOutTorch $PUBLISH_OPTIONS; mv artifacts/torch /out ;; \
        "false "*) ;; \
        *) echo "DEEP_MODELS must be true or false, and true needs an x64 processor." >&2; exit 1 ;; \
    esac; \
    chmod -R a+rX /out

FROM sdk AS build
COPY shared shared
COPY services services
COPY deploy/cli deploy/cli
COPY deploy/compose/redis.sh deploy/compose/bi-role.sql deploy/compose/
COPY deploy/settings deploy/settings
COPY deploy/helm/settings deploy/helm/settings
COPY deploy/licences deploy/licences
COPY deploy/product.slnf deploy/sbom-additions.json deploy/
# The start script gives every image the same entry point.
RUN --mount=type=cache,id=ecom-nuget,target=/root/.nuget/packages,sharing=locked \
    set -e; \
    dotnet publish deploy/product.slnf $PUBLISH_OPTIONS; \
    dotnet artifacts/publish/Ecom.Cli/release/ecom-cli.dll pack artifacts/publish --notices; \
    mkdir /out /data; \
    for file in services/*/*.csproj; do \
        project=$(basename "$file" .csproj); \
        out=/out/$(basename "$(dirname "$file")"); \
        mv "artifacts/publish/$project/release" "$out"; \
        printf '#!/bin/sh\nexec dotnet "/app/%s.dll" "$@"\n' "$project" > "$out/start"; \
        chmod 755 "$out/start"; \
    done; \
    mv artifacts/publish/THIRD-PARTY-NOTICES.txt /out; \
    mv artifacts/publish/Ecom.Cli/release /out/cli; \
    printf '#!/bin/sh\nexec dotnet /app/ecom-cli.dll "$@"\n' > /out/cli/ecom; \
    chmod 755 /out/cli/ecom; \
    chmod -R a+rX /out; \
    rm -r artifacts

FROM mcr.microsoft.com/dotnet/aspnet:11.0 AS runtime

# An older pg_dump refuses a server, and a newer pg_restore can fail on it, so they come from the server's own image.
FROM postgres AS cli
COPY --from=runtime /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY --from=runtime /usr/share/zoneinfo /usr/share/dotnet-zoneinfo
COPY --from=runtime /usr/share/dotnet /usr/share/dotnet
COPY --from=build /out/cli /out/THIRD-PARTY-NOTICES.txt /app/
ENV PATH=/app:/usr/share/dotnet:$PATH HOME=/tmp SSL_CERT_FILE=/etc/ssl/certs/ca-certificates.crt \
    TZDIR=/usr/share/dotnet-zoneinfo DOTNET_RUNNING_IN_CONTAINER=true
WORKDIR /tmp
USER 1654
ENTRYPOINT ["ecom"]
CMD ["--help"]

FROM runtime AS service
# LightGBM needs OpenMP.
RUN apt-get update -qq \
    && apt-get install -qq -y --no-install-recommends libgomp1 \
    && rm -rf /var/lib/apt/lists/*
WORKDIR /app
COPY --from=build --chown=1654:1654 /data /data
COPY --from=deep /out .
ARG SERVICE
COPY --from=build /out/$SERVICE /out/THIRD-PARTY-NOTICES.txt ./
# The image has no Kerberos library, which Npgsql would otherwise try to load.
ENV ASPNETCORE_HTTP_PORTS=8080 Storage__Path=/data PGGSSENCMODE=disable
EXPOSE 8080
USER 1654
HEALTHCHECK --interval=10s --timeout=5s --start-period=10m --retries=6 \
    CMD ["bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/8080 && printf 'GET /health/ready?brief=true HTTP/1.0\\r\\n\\r\\n' >&3 && read -r _ status _ <&3 && [[ $status == 200 ]]"]
ENTRYPOINT ["/app/start"]
