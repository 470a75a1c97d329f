# Scrapes the Prometheus exporter of OpenTelemetry on three nodes. Give each cluster its own job_name.
# With Micrometer on Quarkus, scrape the HTTP port instead, and add "metrics_path: /q/metrics".
rule_files:
  - alerts.yml
scrape_configs:
  - job_name: shop
    static_configs:
      - targets: ['north:9464', 'south:9464', 'west:9464']
