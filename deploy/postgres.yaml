# PostgreSQL for the chart, with failover and point-in-time recovery. It needs the CloudNativePG operator and its Barman Cloud plugin.
# The operator creates the Secret quorum-db-app, which the chart reads by default.
#
# Change the bucket below, and create its Secret first:
#   kubectl create secret generic quorum-backups --from-literal=ACCESS_KEY_ID=… --from-literal=ACCESS_SECRET_KEY=…
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: quorum-db
spec:
  instances: 3
  storage:
    size: 20Gi
  bootstrap:
    initdb:
      database: quorum
      owner: quorum
      localeCollate: C.UTF-8
      localeCType: C.UTF-8
  postgresql:
    parameters:
      max_wal_size: 4GB
    # Without this, a failover can lose text that a page has called "Saved".
    synchronous:
      method: any
      number: 1
  plugins:
    - name: barman-cloud.cloudnative-pg.io
      isWALArchiver: true
      parameters:
        barmanObjectName: quorum-backups
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  name: quorum-backups
spec:
  retentionPolicy: 14d
  configuration:
    destinationPath: s3://BUCKET/quorum
    s3Credentials:
      accessKeyId:
        name: quorum-backups
        key: ACCESS_KEY_ID
      secretAccessKey:
        name: quorum-backups
        key: ACCESS_SECRET_KEY
    wal:
      compression: gzip
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: quorum-db
spec:
  # Every night at 02:30; the first field is seconds.
  schedule: "0 30 2 * * *"
  immediate: true
  cluster:
    name: quorum-db
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
