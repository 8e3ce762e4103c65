# One image for each service; docker-compose.yml builds them all.
#   docker build -f deploy/Dockerfile --build-arg SERVICE=fraud -t ecom-fraud .
FROM mcr.microsoft.com/dotnet/sdk:10.0 AS build
WORKDIR /src
COPY Directory.Build.props Directory.Packages.props BannedSymbols.txt .editorconfig global.json Ecom.sln ./
COPY deploy/services.slnf deploy/
COPY shared shared
COPY services services
# Build all services before SERVICE is declared, so that all images share this layer.
RUN DOTNET_TieredPGO=0 dotnet build deploy/services.slnf -c Release -v q --nologo -p:RunAnalyzers=false

ARG SERVICE
# Assemblies are named after their projects. The start script gives every image the same entry point.
RUN dotnet publish "services/$SERVICE" -c Release --no-build --nologo -o /out \
    && project=$(basename services/"$SERVICE"/*.csproj .csproj) \
    && printf '#!/bin/sh\nexec dotnet "/app/%s.dll" "$@"\n' "$project" > /out/start \
    && chmod 755 /out/start \
    # Only the training service needs the native library for deep models.
    && if [ "$SERVICE" = training ]; then cp -rL artifacts/torch /out/torch; fi \
    && mkdir /data

FROM mcr.microsoft.com/dotnet/aspnet:10.0
# LightGBM needs OpenMP.
RUN apt-get update -qq \
    && apt-get install -qq -y --no-install-recommends libgomp1 \
    && rm -rf /var/lib/apt/lists/*
WORKDIR /app
COPY --from=build /out .
COPY --from=build --chown=1654:1654 /data /data
ENV ASPNETCORE_HTTP_PORTS=8080 Storage__Path=/data
EXPOSE 8080
USER 1654
HEALTHCHECK --interval=5s --timeout=5s --start-period=10m --retries=12 \
    CMD ["bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/8080 && printf 'GET /health/ready?brief=true HTTP/1.0\\r\\n\\r\\n' >&3 && head -1 <&3 | grep -q ' 200 '"]
ENTRYPOINT ["/app/start"]
