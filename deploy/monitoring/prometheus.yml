# Scrapes the services of docker-compose.yml. To be notified of alerts, add your Alertmanager under "alerting".
global:
  scrape_interval: 30s
  evaluation_interval: 30s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: ecom
    static_configs:
      - {targets: ["ingestion:8080"], labels: {job: ecom-ingestion}}
      - {targets: ["feature-store:8080"], labels: {job: ecom-feature-store}}
      - {targets: ["training:8080"], labels: {job: ecom-training}}
      - {targets: ["recommendation:8080"], labels: {job: ecom-recommendation}}
      - {targets: ["forecasting:8080"], labels: {job: ecom-forecasting}}
      - {targets: ["profiling:8080"], labels: {job: ecom-profiling}}
      - {targets: ["fraud:8080"], labels: {job: ecom-fraud}}
      - {targets: ["analytics:8080"], labels: {job: ecom-analytics}}
      - {targets: ["console:8080"], labels: {job: ecom-console}}
