rule_files:
  - stationmaster-alerts.yml
scrape_configs:
  - job_name: stationmaster
    scrape_interval: 15s
«    scheme: https
    tls_config:
      ca_file: "${ca}"
      cert_file: "${cert}"
      key_file: "${key}"
»    static_configs:
      - targets: ["${urlhost}:${exporter}"]
