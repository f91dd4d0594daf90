# Scrapes every container of the four services on METRICS_PORT=9100.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
  external_labels:
    # The start of each alert's runbook_url: set it to where your people read the docs folder.
    docs_url: docs

rule_files: [alerts.yml]

scrape_configs:
  - job_name: gateway
    dns_sd_configs: [{names: [gateway], type: A, port: 9100}]
  - job_name: commerce-agent
    dns_sd_configs: [{names: [commerce-agent], type: A, port: 9100}]
  - job_name: llm-worker
    dns_sd_configs: [{names: [llm-worker], type: A, port: 9100}]
  - job_name: messenger
    dns_sd_configs: [{names: [messenger], type: A, port: 9100}]
