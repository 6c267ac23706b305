# Alert rules for the job `mesos` of prometheus.yml. ../on-call.md says what to do about each alert.
groups:
  - name: mesos
    rules:
      # The masters' label `expected` says what the whole cluster has, such as `masters=3 zookeeper=3 agents=20`.
      # This rule splits that text, and the next rule turns each part into a number: mesos:expected{of="agents"} is 20.
      - record: mesos:expected:text
        expr: |
          group by (cluster, part) (
            label_replace(up{job="mesos", expected!=""}, "part", "$1", "expected", ".*(masters=[0-9]+).*")
            or label_replace(up{job="mesos", expected!=""}, "part", "$1", "expected", ".*(zookeeper=[0-9]+).*")
            or label_replace(up{job="mesos", expected!=""}, "part", "$1", "expected", ".*(agents=[0-9]+).*")
            or label_replace(up{job="mesos", expected!=""}, "part", "$1", "expected", ".*(marathon=[0-9]+).*")
            or label_replace(up{job="mesos", expected!=""}, "part", "$1", "expected", ".*(metronome=[0-9]+).*")
            or label_replace(up{job="mesos", expected!=""}, "part", "$1", "expected", ".*(traefik=[0-9]+).*")
          )
      # Only histogram_quantile() reads a label as a number. It returns the bound of the highest finite bucket.
      - record: mesos:expected
        expr: |
          max by (cluster, of) (
            label_replace(
              histogram_quantile(1,
                label_replace(0 * mesos:expected:text, "le", "$1", "part", ".*=(.*)")
                or label_replace(1 * mesos:expected:text, "le", "+Inf", "part", ".*")
              ),
              "of", "$1", "part", "(.*)=.*"
            )
          )

      # An alert covers the CloudWatch alarm in its label `alarm`. A missing metric counts as a failure.

      # The leader is not one of the followers. A single member has none.
      - alert: MesosZooKeeperMembers
        expr: |
          (
            mesos:expected{of="zookeeper"} > 1
            unless on (cluster)
            max by (cluster) (zookeeper_synced_followers) > on (cluster) floor(mesos:expected{of="zookeeper"} / 2)
          )
          or
          (mesos:expected{of="zookeeper"} == 1 unless on (cluster) zookeeper_znode_count)
        for: 2m
        labels: { severity: critical, alarm: zookeeper-members }
        annotations:
          description: >-
            Mesos cluster {{ $labels.cluster }}: ZooKeeper has no leader, or would lose its quorum with the next failure. Run
            `./mesos status`, which names the missing member. Stop no other voter meanwhile.

      - alert: MesosNoLeader
        expr: group by (cluster) (up{job="mesos"}) unless on (cluster) mesos_master_elected == 1
        for: 2m
        labels: { severity: critical, alarm: no-leader }
        annotations:
          description: >-
            Mesos cluster {{ $labels.cluster }}: No master leads, so no task can start. Run `./mesos status`.

      - alert: MesosLeaderNotRecovered
        expr: group by (cluster) (up{job="mesos"}) unless on (cluster) mesos_registrar_registry_size_bytes > 0
        for: 2m
        labels: { severity: critical, alarm: leader-not-recovered }
        annotations:
          description: >-
            Mesos cluster {{ $labels.cluster }}: No leading master has recovered the registry, usually because too few masters
            run. Do not deploy. Run `./mesos status`, which prints the steps that recover the quorum.

      - alert: MesosLeaderCannotWrite
        expr: max by (cluster, instance) (registrar_health_failing{job="mesos"}) > 0
        for: 2m
        labels: { severity: critical, alarm: leader-cannot-write }
        annotations:
          description: >-
            Mesos cluster {{ $labels.cluster }}: The leading master {{ $labels.instance }} cannot write its registry, so it
            refuses changes. Run `./mesos status`, which names the master to restart.

      - alert: MesosAgentsLost
        expr: |
          mesos:expected{of="agents"} > 0
          unless on (cluster)
          max by (cluster) (mesos_master_slaves_active)
            >= on (cluster) mesos:expected{of="agents"}
        for: 2m
        labels: { severity: warning, alarm: agents-lost }
        annotations:
          description: >-
            Mesos cluster {{ $labels.cluster }}: Fewer than {{ $value }} agents are active. Run `./mesos status`, which names the
            agents.

      - alert: MesosDiskFull
        expr: max by (cluster, instance, path) (disk_used_percent{job="mesos"}) > 85
        for: 2m
        labels: { severity: warning, alarm: disk-full }
        annotations:
          description: >-
            Mesos cluster {{ $labels.cluster }}: The disk {{ $labels.path }} of {{ $labels.instance }} is over 85% full. Run
            `./mesos status --all-agents`, and make room on the disk.

      - alert: MesosDockerDown
        expr: max by (cluster, instance) (docker_health_failing{job="mesos"}) > 0
        for: 2m
        labels: { severity: critical, alarm: docker-down }
        annotations:
          description: >-
            Mesos cluster {{ $labels.cluster }}: Docker does not run on {{ $labels.instance }}, so containers fail there. Run
            `./mesos status --all-agents`.

      - alert: MesosMarathonNoLeader
        expr: |
          mesos:expected{of="marathon"} > 0
          unless on (cluster)
          count by (cluster) (group by (cluster, framework) (mesos_framework_leader{product="marathon"}))
            >= on (cluster) mesos:expected{of="marathon"}
        for: 2m
        labels: { severity: critical, alarm: marathon-no-leader }
        annotations:
          description: >-
            Mesos cluster {{ $labels.cluster }}: A Marathon has no leader, so nothing restarts failed tasks. Run `./mesos status`.
            Repair ZooKeeper and the masters first, and then run `./mesos logs marathon`.

      # Each team gets its own alert, which has the label `team`. That of the platform has no such label.
      - alert: MesosApplicationDown
        expr: max by (cluster, framework, team) (mesos_framework_failing{product="marathon"}) > 0
        for: 2m
        labels: { severity: critical, alarm: marathon-application-down }
        annotations:
          description: >-
            Mesos cluster {{ $labels.cluster }}: An application or a pod of {{ $labels.framework }} has no healthy instance. Run
            `./mesos status`, which names it, and then `./mesos logs /APPLICATION --previous`.

      - alert: MesosMetronomeNoLeader
        expr: |
          mesos:expected{of="metronome"} > 0
          unless on (cluster)
          count by (cluster) (group by (cluster, framework) (mesos_framework_leader{product="metronome"}))
            >= on (cluster) mesos:expected{of="metronome"}
        for: 2m
        labels: { severity: critical, alarm: metronome-no-leader }
        annotations:
          description: >-
            Mesos cluster {{ $labels.cluster }}: A Metronome has no leader, so no job starts. Run `./mesos status`. Repair
            ZooKeeper and the masters first, and then run `./mesos logs metronome`.

      # This fires at once, because the next run of a frequent job can succeed within minutes.
      - alert: MesosJobFailed
        expr: max by (cluster, framework, team) (mesos_framework_failing{product="metronome"}) > 0
        labels: { severity: warning, alarm: metronome-job-failed }
        annotations:
          description: >-
            Mesos cluster {{ $labels.cluster }}: The last run of a job of {{ $labels.framework }} has failed. Run `./mesos
            status`, which names the job and the cause. Correct the cause, and repeat the job with `./mesos run JOB`.

      # The entry point `traefik` serves only the dashboard and the health checks.
      - alert: MesosTraefikErrors
        expr: |
          sum by (cluster, traefik, entrypoint) (rate(traefik_entrypoint_requests_total{job="mesos", entrypoint!="traefik", code=~"5.."}[5m]))
          /
          sum by (cluster, traefik, entrypoint) (rate(traefik_entrypoint_requests_total{job="mesos"}[5m]))
          > 0.05
        for: 2m
        labels: { severity: critical, alarm: traefik-errors }
        annotations:
          description: >-
            Mesos cluster {{ $labels.cluster }}: More than 5% of the requests to the entry point {{ $labels.entrypoint }} of {{
            $labels.traefik }} fail. Run `./mesos status`. If all applications are healthy, run `./mesos logs /APPLICATION` and
            `./mesos logs traefik`.

      # Only a load balancer counts the requests that reach no Traefik, and Prometheus does not read its metrics.
      - alert: MesosTraefikDown
        expr: |
          mesos:expected{of="traefik"} > 0
          unless on (cluster)
          count by (cluster) (group by (cluster, traefik) (traefik_config_reloads_total{job="mesos"}))
            >= on (cluster) mesos:expected{of="traefik"}
        for: 2m
        labels: { severity: critical, alarm: traefik-down }
        annotations:
          description: >-
            Mesos cluster {{ $labels.cluster }}: A Traefik answers on none of its machines. Run `./mesos status`, and then
            `./mesos logs traefik`.

      - alert: MesosMasterDown
        expr: |
          mesos:expected{of="masters"} > 0
          unless on (cluster)
          count by (cluster) (group by (cluster, instance) (mesos_master_elected))
            >= on (cluster) mesos:expected{of="masters"}
        for: 2m
        labels: { severity: warning }
        annotations:
          description: >-
            Mesos cluster {{ $labels.cluster }}: Fewer than {{ $value }} masters answer. Run `./mesos status`, which names the
            missing master. Stop no other voter meanwhile.

      # A new machine needs some minutes to install Telegraf. A machine that fails a status check of EC2 does not answer either.
      - alert: MesosMachineDown
        expr: up{job="mesos"} == 0
        for: 10m
        labels: { severity: warning, alarm: status-check-failed }
        annotations:
          description: >-
            Mesos cluster {{ $labels.cluster }}: Prometheus cannot read the metrics of {{ $labels.instance }}. Run `./mesos
            status`. If the machine is healthy, read the target's error in Prometheus.

      # Unlike the alarm, this stays on until the event has passed, or the machine has a new instance.
      - alert: MesosScheduledEvent
        expr: max by (cluster, instance) (ec2_scheduled_events{job="mesos"}) > 0
        labels: { severity: warning, alarm: scheduled-event }
        annotations:
          description: >-
            Mesos cluster {{ $labels.cluster }}: AWS has scheduled the retirement, a reboot, or maintenance of {{ $labels.instance
            }}. Run `./mesos status`, which names the time and the command.

      - alert: MesosEventsUnknown
        expr: max by (cluster, instance) (ec2_events_unknown{job="mesos"}) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          description: >-
            Mesos cluster {{ $labels.cluster }}: {{ $labels.instance }} cannot read its scheduled events from the instance
            metadata. Run `./mesos status`, which asks EC2 for them. The journal of Telegraf on that machine has the reason.

      - alert: MesosClustersMixed
        expr: count by (cluster) (mesos_master_elected == 1) > 1
        for: 10m
        labels: { severity: warning }
        annotations:
          description: >-
            Mesos cluster {{ $labels.cluster }}: Several masters lead, so two clusters probably have this clusterName, and one can
            hide a failure of the other. Change clusterName in one of them, and run `npm run deploy`.

      - alert: MesosNoMachines
        expr: absent(up{job="mesos"})
        for: 10m
        labels: { severity: critical }
        annotations:
          description: >-
            Prometheus finds no machine of any cluster, so no other alert can fire. Run `./mesos status`. If the cluster is
            healthy, check the region and the permissions of Prometheus.
