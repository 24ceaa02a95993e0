# Prometheus alert rules for Quorum. Each description says what the alert means and what to do.
groups:
  - name: quorum
    rules:
      - alert: QuorumNotOnDisk
        expr: quorum_degraded == 1
        for: 30s
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} cannot write to PostgreSQL, or only slowly"
          description: >-
            People keep editing in memory and see that their text is not saved on the server yet. No edit that was shown as saved is lost.
            Check the database's disk, locks and connections. Do not restart Quorum: uncommitted edits would then exist only on people's devices.
      - alert: QuorumMemoryForEditsRunsOut
        expr: quorum_uncommitted_bytes > 48 * 1024 * 1024
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} holds {{ $value | humanize1024 }}B of edits that are not on disk"
          description: >-
            At 64 MiB Quorum rejects further edits and tells the people editing. The edits stay on their devices. Check why PostgreSQL does
            not accept writes, and do not restart Quorum.
      - alert: QuorumDamagedLog
        expr: increase(quorum_damaged_total[1h]) > 0
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} found damaged rows in the log of a text"
          description: >-
            Nothing was overwritten. The server's log names the document and the rows ("are damaged"), and the document opens from the intact
            rows. A node that still had the whole text stores it as a snapshot next to the rows, and only such a snapshot may replace them later.
            Check the database's disk and memory. If text is missing, restore the rows from a backup.
      - alert: QuorumRoomDiverged
        expr: increase(quorum_rooms_diverged_total[1h]) > 0
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} had a room whose text differed from its log"
          description: >-
            Detected when a snapshot was compared with the log before replacing it. The log was kept and the room was reopened from it. The
            server's log names the document ("text differs from its log"). This should never happen with honest edits: check the machine's
            memory, check whether someone is forging edits in that document (see the known limits in the docs), and report it.
      - alert: QuorumRoomsReopen
        expr: rate(quorum_rooms_reopened_total[10m]) > 0.1
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} keeps reopening rooms from the log"
          description: "An update cannot be applied, or someone editing lost their role. The server's log says which document and why."
      - alert: QuorumSlowCommits
        expr: histogram_quantile(0.95, sum by (instance, le) (rate(quorum_commit_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }}: one commit in twenty takes over 100 ms"
          description: "At one second people see that their text is not saved on the server yet. Check the disk under PostgreSQL's write-ahead log."
      - alert: QuorumSlowPeers
        expr: rate(quorum_slow_peers_closed_total[10m]) > 0.1
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} closes connections that do not read fast enough"
          description: "The clients reconnect and receive the whole text. Many such closures point to low bandwidth or a client that does not read."
