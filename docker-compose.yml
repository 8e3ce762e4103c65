# The whole system in containers.
#   deploy/compose/secrets.sh        generates passwords and API keys; run it again after an update
#   docker-compose up -d --build     then: console http://127.0.0.1:5108, ingestion http://127.0.0.1:5101
#   docker-compose down [--volumes]  stops it [and deletes its data]
# Needs docker-compose 1.29 or `docker compose`. Every port is bound to the loopback address.

# The local driver rotates logs; the default driver does not.
x-logging: &logging
  driver: local

x-service: &service
  restart: unless-stopped
  logging: *logging
  env_file: [deploy/helm/settings/services.env]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  depends_on:
    postgres: { condition: service_healthy }
    roles: { condition: service_completed_successfully }
    redis: { condition: service_healthy }
    rabbitmq: { condition: service_healthy }

x-environment: &environment
  ConnectionStrings__Redis: "redis:6379,password=${REDIS_PASSWORD:?run deploy/compose/secrets.sh first}"
  ConnectionStrings__RabbitMq: "amqp://ecom:${RABBITMQ_PASSWORD:?run deploy/compose/secrets.sh first}@rabbitmq:5672/ecom"
  Keys__Path: /config/keys.json
  Privacy__HashKey: "${PRIVACY_HASH_KEY:?run deploy/compose/secrets.sh first}"
  Shop__TimeZone: "${SHOP_TIME_ZONE:-}"
  Shop__BaseCurrency: "${SHOP_BASE_CURRENCY:-}"
  Telemetry__SampleRatio: "${TELEMETRY_SAMPLE_RATIO:-}"
  OTEL_EXPORTER_OTLP_ENDPOINT: http://console:8080
  OTEL_EXPORTER_OTLP_PROTOCOL: http/protobuf
  OTEL_EXPORTER_OTLP_HEADERS: "X-Api-Key=${TELEMETRY_KEY:?run deploy/compose/secrets.sh first}"
  OTEL_METRICS_EXPORTER: none
  Services__Ingestion: http://ingestion:8080
  Services__FeatureStore: http://feature-store:8080
  Services__Training: http://training:8080
  Services__Recommendation: http://recommendation:8080
  Services__Forecasting: http://forecasting:8080
  Services__Profiling: http://profiling:8080
  Services__Fraud: http://fraud:8080
  Services__Analytics: http://analytics:8080
  Services__Console: http://console:8080

services:
  postgres:
    image: postgres:15
    restart: unless-stopped
    logging: *logging
    shm_size: 256m
    command: postgres -c config_file=/ecom/postgresql.conf
    environment:
      POSTGRES_DB: ecom
      POSTGRES_USER: postgres
      POSTGRES_PASSWORD: "${POSTGRES_PASSWORD:?run deploy/compose/secrets.sh first}"
    volumes:
      - postgres:/var/lib/postgresql/data
      - ./deploy/settings/postgresql.conf:/ecom/postgresql.conf:ro
    healthcheck:
      # Check over TCP, because the temporary server of the first start listens only on a Unix socket.
      test: ["CMD", "pg_isready", "-h", "127.0.0.1", "-U", "postgres", "-d", "ecom"]
      interval: 3s
      timeout: 5s
      retries: 40

  # Runs at every start and then exits, so that a service of a newer version gets its role in an existing database.
  roles:
    image: postgres:15
    logging: *logging
    user: postgres
    cap_drop: [ALL]
    entrypoint: [bash, /ecom/create-roles.sh]
    depends_on:
      postgres: { condition: service_healthy }
    environment:
      PGHOST: postgres
      PGDATABASE: ecom
      PGUSER: postgres
      PGPASSWORD: "${POSTGRES_PASSWORD:?run deploy/compose/secrets.sh first}"
      INGESTION_DB_PASSWORD: "${INGESTION_DB_PASSWORD:?run deploy/compose/secrets.sh first}"
      FEATURE_STORE_DB_PASSWORD: "${FEATURE_STORE_DB_PASSWORD:?run deploy/compose/secrets.sh first}"
      TRAINING_DB_PASSWORD: "${TRAINING_DB_PASSWORD:?run deploy/compose/secrets.sh first}"
      RECOMMENDATION_DB_PASSWORD: "${RECOMMENDATION_DB_PASSWORD:?run deploy/compose/secrets.sh first}"
      FORECASTING_DB_PASSWORD: "${FORECASTING_DB_PASSWORD:?run deploy/compose/secrets.sh first}"
      PROFILING_DB_PASSWORD: "${PROFILING_DB_PASSWORD:?run deploy/compose/secrets.sh first}"
      FRAUD_DB_PASSWORD: "${FRAUD_DB_PASSWORD:?run deploy/compose/secrets.sh first}"
      ANALYTICS_DB_PASSWORD: "${ANALYTICS_DB_PASSWORD:?run deploy/compose/secrets.sh first}"
      CONSOLE_DB_PASSWORD: "${CONSOLE_DB_PASSWORD:?run deploy/compose/secrets.sh first}"
      BI_PASSWORD: "${BI_PASSWORD:-}"
    # Without this, the image creates an anonymous volume.
    tmpfs: [/var/lib/postgresql/data]
    volumes:
      - ./deploy/compose/create-roles.sh:/ecom/create-roles.sh:ro
      - ./deploy/compose/bi-role.sql:/ecom/bi-role.sql:ro

  redis:
    image: redis:7
    restart: unless-stopped
    logging: *logging
    # The image's entry point switches from root to the user redis.
    command: sh /ecom/redis.sh docker-entrypoint.sh redis-server /ecom/redis.conf
    environment:
      REDISCLI_AUTH: "${REDIS_PASSWORD:?run deploy/compose/secrets.sh first}"
    volumes:
      - redis:/data
      - ./deploy/compose/redis.sh:/ecom/redis.sh:ro
      - ./deploy/settings/redis.conf:/ecom/redis.conf:ro
    healthcheck:
      test: ["CMD-SHELL", "redis-cli ping | grep -q PONG"]
      interval: 3s
      timeout: 5s
      retries: 40

  rabbitmq:
    image: rabbitmq:3.13-management
    restart: unless-stopped
    logging: *logging
    # RabbitMQ stores its data under the host name, so the name must be stable.
    hostname: rabbitmq
    environment:
      RABBITMQ_DEFAULT_USER: ecom
      RABBITMQ_DEFAULT_PASS: "${RABBITMQ_PASSWORD:?run deploy/compose/secrets.sh first}"
      RABBITMQ_DEFAULT_VHOST: ecom
    volumes:
      - rabbitmq:/var/lib/rabbitmq
      - ./deploy/settings/rabbitmq.conf:/etc/rabbitmq/conf.d/20-ecom.conf:ro
    healthcheck:
      # rabbitmq-diagnostics starts an Erlang VM for each check, and times out on a busy machine.
      test: ["CMD", "bash", "-c", "</dev/tcp/127.0.0.1/5672"]
      interval: 3s
      timeout: 5s
      retries: 100

  ingestion:
    <<: *service
    image: ecom-ingestion
    build: { context: ., dockerfile: deploy/Dockerfile, args: { SERVICE: ingestion } }
    env_file: [deploy/helm/settings/services.env, deploy/helm/settings/ingestion.env]
    environment:
      <<: *environment
      ConnectionStrings__Postgres: "Host=postgres;Database=ecom;Username=ecom_ingestion;Password=${INGESTION_DB_PASSWORD};Maximum Pool Size=10"
      Keys__Own: "${INGESTION_KEY:?run deploy/compose/secrets.sh first}"
    ports: ["127.0.0.1:${INGESTION_PORT:-5101}:8080"]
    volumes: ["./.local/compose/keys.json:/config/keys.json:ro", "ingestion:/data"]

  feature-store:
    <<: *service
    image: ecom-feature-store
    build: { context: ., dockerfile: deploy/Dockerfile, args: { SERVICE: feature-store } }
    environment:
      <<: *environment
      ConnectionStrings__Postgres: "Host=postgres;Database=ecom;Username=ecom_feature_store;Password=${FEATURE_STORE_DB_PASSWORD};Maximum Pool Size=10"
      Keys__Own: "${FEATURE_STORE_KEY:?run deploy/compose/secrets.sh first}"
    ports: ["127.0.0.1:${FEATURE_STORE_PORT:-5102}:8080"]
    volumes: ["./.local/compose/keys.json:/config/keys.json:ro", "feature-store:/data"]

  training:
    <<: *service
    image: ecom-training
    build: { context: ., dockerfile: deploy/Dockerfile, args: { SERVICE: training } }
    env_file: [deploy/helm/settings/services.env, deploy/helm/settings/training.env]
    environment:
      <<: *environment
      ConnectionStrings__Postgres: "Host=postgres;Database=ecom;Username=ecom_training;Password=${TRAINING_DB_PASSWORD};Maximum Pool Size=10"
      Keys__Own: "${TRAINING_KEY:?run deploy/compose/secrets.sh first}"
    ports: ["127.0.0.1:${TRAINING_PORT:-5103}:8080"]
    volumes: ["./.local/compose/keys.json:/config/keys.json:ro", "training:/data"]

  recommendation:
    <<: *service
    image: ecom-recommendation
    build: { context: ., dockerfile: deploy/Dockerfile, args: { SERVICE: recommendation } }
    environment:
      <<: *environment
      ConnectionStrings__Postgres: "Host=postgres;Database=ecom;Username=ecom_recommendation;Password=${RECOMMENDATION_DB_PASSWORD};Maximum Pool Size=10"
      Keys__Own: "${RECOMMENDATION_KEY:?run deploy/compose/secrets.sh first}"
    ports: ["127.0.0.1:${RECOMMENDATION_PORT:-5104}:8080"]
    volumes: ["./.local/compose/keys.json:/config/keys.json:ro", "recommendation:/data"]

  forecasting:
    <<: *service
    image: ecom-forecasting
    build: { context: ., dockerfile: deploy/Dockerfile, args: { SERVICE: forecasting } }
    environment:
      <<: *environment
      ConnectionStrings__Postgres: "Host=postgres;Database=ecom;Username=ecom_forecasting;Password=${FORECASTING_DB_PASSWORD};Maximum Pool Size=10"
      Keys__Own: "${FORECASTING_KEY:?run deploy/compose/secrets.sh first}"
    ports: ["127.0.0.1:${FORECASTING_PORT:-5105}:8080"]
    volumes: ["./.local/compose/keys.json:/config/keys.json:ro", "forecasting:/data"]

  profiling:
    <<: *service
    image: ecom-profiling
    build: { context: ., dockerfile: deploy/Dockerfile, args: { SERVICE: profiling } }
    env_file: [deploy/helm/settings/services.env, deploy/helm/settings/profiling.env]
    environment:
      <<: *environment
      ConnectionStrings__Postgres: "Host=postgres;Database=ecom;Username=ecom_profiling;Password=${PROFILING_DB_PASSWORD};Maximum Pool Size=10"
      Keys__Own: "${PROFILING_KEY:?run deploy/compose/secrets.sh first}"
    ports: ["127.0.0.1:${PROFILING_PORT:-5106}:8080"]
    volumes: ["./.local/compose/keys.json:/config/keys.json:ro", "profiling:/data"]

  fraud:
    <<: *service
    image: ecom-fraud
    build: { context: ., dockerfile: deploy/Dockerfile, args: { SERVICE: fraud } }
    environment:
      <<: *environment
      ConnectionStrings__Postgres: "Host=postgres;Database=ecom;Username=ecom_fraud;Password=${FRAUD_DB_PASSWORD};Maximum Pool Size=10"
      Keys__Own: "${FRAUD_KEY:?run deploy/compose/secrets.sh first}"
    ports: ["127.0.0.1:${FRAUD_PORT:-5107}:8080"]
    volumes: ["./.local/compose/keys.json:/config/keys.json:ro", "fraud:/data"]

  analytics:
    <<: *service
    image: ecom-analytics
    build: { context: ., dockerfile: deploy/Dockerfile, args: { SERVICE: analytics } }
    env_file: [deploy/helm/settings/services.env, deploy/helm/settings/analytics.env]
    environment:
      <<: *environment
      ConnectionStrings__Postgres: "Host=postgres;Database=ecom;Username=ecom_analytics;Password=${ANALYTICS_DB_PASSWORD};Maximum Pool Size=10"
      Keys__Own: "${ANALYTICS_SERVICE_KEY:?run deploy/compose/secrets.sh first}"
    ports: ["127.0.0.1:${ANALYTICS_PORT:-5109}:8080"]
    volumes: ["./.local/compose/keys.json:/config/keys.json:ro", "analytics:/data"]

  console:
    <<: *service
    image: ecom-console
    build: { context: ., dockerfile: deploy/Dockerfile, args: { SERVICE: console } }
    environment:
      <<: *environment
      ConnectionStrings__Postgres: "Host=postgres;Database=ecom;Username=ecom_console;Password=${CONSOLE_DB_PASSWORD};Maximum Pool Size=10"
      Keys__Own: "${CONSOLE_KEY:?run deploy/compose/secrets.sh first}"
    ports: ["127.0.0.1:${CONSOLE_PORT:-5108}:8080"]
    volumes: ["./.local/compose/keys.json:/config/keys.json:ro", "console:/data"]

volumes:
  postgres:
  redis:
  rabbitmq:
  ingestion:
  feature-store:
  training:
  recommendation:
  forecasting:
  profiling:
  fraud:
  analytics:
  console:
