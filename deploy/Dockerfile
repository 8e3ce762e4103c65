# One image for each service, and one for the command. docker-compose.yml builds them all.
#   docker build -f deploy/Dockerfile --build-arg SERVICE=fraud -t ecom-fraud .
#   docker build -f deploy/Dockerfile --target cli --build-arg POSTGRES_VERSION=17 -t ecom-cli .

# The major version of the server that the command backs up and restores.
ARG POSTGRES_VERSION=15

# The output runs on any processor, so the compiler never needs emulation.
FROM --platform=$BUILDPLATFORM mcr.microsoft.com/dotnet/sdk:10.0 AS build
# The code checks are off, so that a new rule or advisory cannot stop the installation of a released version.
ENV DOTNET_TieredPGO=0 PUBLISH_OPTIONS="-c Release -v q --nologo -p:RunAnalyzers=false -p:NuGetAudit=false"
WORKDIR /src
COPY Directory.* BannedSymbols.txt .editorconfig global.json Ecom.sln ./
COPY shared shared
COPY services services
COPY deploy/cli deploy/cli
COPY deploy/compose/redis.sh deploy/compose/bi-role.sql deploy/compose/
COPY deploy/settings deploy/settings
COPY deploy/helm/settings deploy/helm/settings
COPY deploy/deep deploy/deep
COPY deploy/product.slnf deploy/
# The start script gives every image the same entry point. Only training needs the native library for deep models.
RUN --mount=type=cache,id=ecom-nuget,target=/root/.nuget/packages,sharing=locked \
    set -e; \
    dotnet publish deploy/product.slnf $PUBLISH_OPTIONS; \
    dotnet build deploy/deep -t:LayOutTorch $PUBLISH_OPTIONS; \
    mkdir /out /data; \
    for file in services/*/*.csproj; do \
        project=$(basename "$file" .csproj); \
        out=/out/$(basename "$(dirname "$file")"); \
        mv "artifacts/publish/$project/release" "$out"; \
        printf '#!/bin/sh\nexec dotnet "/app/%s.dll" "$@"\n' "$project" > "$out/start"; \
        chmod 755 "$out/start"; \
    done; \
    mv artifacts/torch /out/training/torch; \
    mv artifacts/publish/Ecom.Cli/release /out/cli; \
    printf '#!/bin/sh\nexec dotnet /app/ecom-cli.dll "$@"\n' > /out/cli/ecom; \
    chmod 755 /out/cli/ecom; \
    chmod -R a+rX /out; \
    rm -r artifacts

FROM mcr.microsoft.com/dotnet/aspnet:10.0 AS runtime

# An older pg_dump refuses a server, and a newer pg_restore can fail on it, so they come from the server's own image.
FROM postgres:$POSTGRES_VERSION AS cli
COPY --from=runtime /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY --from=runtime /usr/share/zoneinfo /usr/share/dotnet-zoneinfo
COPY --from=runtime /usr/share/dotnet /usr/share/dotnet
COPY --from=build /out/cli /app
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
ARG SERVICE
COPY --from=build /out/$SERVICE .
# The image has no Kerberos library, which Npgsql would otherwise try to load.
ENV ASPNETCORE_HTTP_PORTS=8080 Storage__Path=/data PGGSSENCMODE=disable
EXPOSE 8080
USER 1654
HEALTHCHECK --interval=10s --timeout=5s --start-period=10m --retries=6 \
    CMD ["bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/8080 && printf 'GET /health/ready?brief=true HTTP/1.0\\r\\n\\r\\n' >&3 && read -r _ status _ <&3 && [[ $status == 200 ]]"]
ENTRYPOINT ["/app/start"]
