# See docs/operations/kubernetes.md.

image:
  # Registry and account, with a trailing slash. Images are named <prefix>ai-platform-<service>.
  prefix: ""
  # Required: one version, such as v0.9.0, so that all pods match the migrated schema.
  # Quote a tag that looks like a number: "1.10".
  tag: ""
  # Names of Secrets with the registry's credentials: [regcred]
  pullSecrets: []

# A Secret of yours whose keys become the services' variables: DATABASE_URL, MASTER_KEY,
# API_KEY_PEPPER, and as needed REDIS_URL, RABBITMQ_URL, and the keys of the bucket and models.
secretName: ai-platform
# A Secret of yours with DATABASE_MIGRATION_URL. Only the migration and the backups read it, because
# the owner role can bypass row-level security. RECOVERY_KEY and the BACKUP_S3 keys go there too.
migrationSecretName: ai-platform-migration
serviceAccountName: default

# Variables that are not secret (docs/configuration.md).
settings:
  PUBLIC_BASE_URL: ""
  # Pods share no disk, so media must be in a bucket.
  MEDIA_S3_BUCKET: ""

# These apply to every pod, including the migration's. They have the form of a pod's own fields.
nodeSelector: {}
tolerations: []
affinity: {}
# For example the certificate authority of a managed PostgreSQL.
extraVolumes: []
extraVolumeMounts: []

# Longer than WORKER_DRAIN_SECONDS, so that a stopping worker can finish its tasks.
terminationGracePeriodSeconds: 40

# `queue` is what a worker consumes. With autoscaling, `replicas` is the minimum. Each pod opens up
# to DATABASE_POOL_SIZE connections and a few more.
services:
  gateway:
    replicas: 2
    resources: {requests: {cpu: 250m, memory: 384Mi}, limits: {memory: 1Gi}}
  commerce-agent:
    queue: crm_tasks
    replicas: 2
    maxReplicas: 8
    waitingTasksPerReplica: 30
    resources: {requests: {cpu: 500m, memory: 512Mi}, limits: {memory: 1Gi}}
  llm-worker:
    queue: ai_tasks
    replicas: 1
    maxReplicas: 4
    waitingTasksPerReplica: 30
    resources: {requests: {cpu: 250m, memory: 384Mi}, limits: {memory: 1Gi}}
  messenger:
    queue: wa_messages
    replicas: 2
    maxReplicas: 4
    waitingTasksPerReplica: 50
    resources: {requests: {cpu: 100m, memory: 192Mi}, limits: {memory: 512Mi}}

# The volume of the daily backups, which `helm uninstall` keeps. Each file holds all media.
backups:
  enabled: true
  size: 20Gi
  # Empty for the cluster's default.
  storageClassName: ""

# Scales each worker by its queue's backlog. Needs KEDA, and a Prometheus that scrapes the gateway.
autoscaling:
  enabled: false
  prometheusUrl: ""

# For the Prometheus Operator. Without it, use the pods' prometheus.io annotations.
podMonitor:
  enabled: false

ingress:
  enabled: false
  className: ""
  annotations: {}
  # The host is that of PUBLIC_BASE_URL.
  tlsSecretName: ""
