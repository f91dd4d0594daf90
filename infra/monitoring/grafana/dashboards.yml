apiVersion: 1
providers:
  - {name: AI Platform, type: file, options: {path: /etc/grafana/dashboards}}
