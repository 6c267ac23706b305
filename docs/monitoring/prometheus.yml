# Scrapes all clusters that have a `clusterName`. Use this file as your configuration, or copy its job into yours.
# The guide is ../monitoring.md.
global:
  evaluation_interval: 30s

rule_files:
  - alerts.yml

scrape_configs:
  # The alert rules and the dashboard select this name.
  - job_name: mesos
    scrape_interval: 30s

    # For hardened clusters, remove the comment marks. The file has the certificate of each cluster's authority.
    # tls_config:
    #   ca_file: mesos-authorities.pem

    # Prometheus needs the permissions ec2:DescribeInstances and ec2:DescribeAvailabilityZones.
    ec2_sd_configs:
      - region: eu-west-1 # Replace this with your region.
        filters:
          - name: tag-key
            values: ["mesos-constructs:cluster"]
          # A stopped machine stays a target, so that an alert names it.
          - name: instance-state-name
            values: [running, stopping, stopped]

    # Existing hosts have no tags. Save the output of MesosMetrics that lists them in this folder.
    file_sd_configs:
      - files: [mesos-targets/*.json]

    # Each rule applies only to instances, because its expression does not match empty labels.
    relabel_configs:
      - source_labels: [__meta_ec2_tag_mesos_constructs_cluster]
        regex: (.+)
        target_label: cluster
      - source_labels: [__meta_ec2_tag_mesos_constructs_expected]
        regex: (.+)
        target_label: expected
      - source_labels: [__meta_ec2_availability_zone]
        regex: (.+)
        target_label: zone

      # The label `instance` is the name that commands take: the host name, or the instance ID in a pool with `scaling`.
      - source_labels: [__meta_ec2_tag_Name]
        regex: ([^.]+)\..*
        target_label: instance
      - source_labels: [__meta_ec2_tag_aws_autoscaling_groupName, __meta_ec2_instance_id]
        regex: .+;(.+)
        target_label: instance

      - source_labels: [__meta_ec2_tag_mesos_constructs_metrics]
        regex: (https?):\d+
        target_label: __scheme__
      - source_labels: [__meta_ec2_tag_mesos_constructs_metrics, __meta_ec2_private_ip]
        regex: http:(\d+);(.+)
        replacement: $2:$1
        target_label: __address__
      # The certificates of a hardened cluster contain names, and no addresses. In a pool with `scaling`, they contain EC2's names.
      - source_labels: [__meta_ec2_tag_mesos_constructs_metrics, __meta_ec2_tag_Name]
        regex: https:(\d+);(.+)
        replacement: $2:$1
        target_label: __address__
      - source_labels:
          - __meta_ec2_tag_mesos_constructs_metrics
          - __meta_ec2_tag_aws_autoscaling_groupName
          - __meta_ec2_private_dns_name
        regex: https:(\d+);.+;(.+)
        replacement: $2:$1
        target_label: __address__

    metric_relabel_configs:
      # Only the series `up` keeps `expected`. The other two labels repeat `cluster`.
      - action: labeldrop
        regex: expected|exported_cluster|cluster_name
      # Telegraf names these two metrics after each Marathon and Metronome, which the label `framework` also does.
      - source_labels: [__name__, framework]
        regex: .+_health_(leader|failing);.+
        replacement: mesos_framework_$1
        target_label: __name__
      # Mesos puts the ID of each framework into the names of its metrics, so each new framework would add hundreds of names.
      - action: drop
        source_labels: [__name__]
        regex: mesos_master_frameworks_.+_[0-9a-f]{8}(_[0-9a-f]{4}){3}_[0-9a-f]{12}_\d+_.+
