apiVersion: 1
providers:
  - name: Ecom
    type: file
    options:
      path: /etc/grafana/dashboards
