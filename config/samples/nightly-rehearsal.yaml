# Restores the newest backup of the cluster main to a temporary volume every night. The Job fails if the backup is missing, damaged or late, and
# its log has the verdict. Set the image, the cluster and the schedule, and apply this file in the cluster's namespace.
#
# For snapshots in a bucket, also bind the ClusterRole etcdmember-live, and allow get on the bucket's Secret.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: nightly-rehearsal
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: nightly-rehearsal-view
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {kind: ServiceAccount, name: nightly-rehearsal}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: nightly-rehearsal
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: etcdmember-rehearser}
subjects:
- {kind: ServiceAccount, name: nightly-rehearsal}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: nightly-rehearsal
spec:
  schedule: "0 3 * * *"
  timeZone: UTC
  concurrencyPolicy: Forbid
  # The logs of these Jobs are the evidence.
  successfulJobsHistoryLimit: 14
  failedJobsHistoryLimit: 14
  jobTemplate:
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 7800 # The command's own timeout comes first.
      template:
        spec:
          serviceAccountName: nightly-rehearsal
          restartPolicy: Never
          securityContext:
            runAsNonRoot: true
            seccompProfile: {type: RuntimeDefault}
          containers:
          - name: rehearse
            image: etcdmember.local/plugin:dev
            args: [backup, verify, main, --rehearse, --timeout=2h]
            terminationMessagePolicy: FallbackToLogsOnError
            resources:
              requests: {cpu: 50m, memory: 128Mi}
            securityContext:
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities: {drop: [ALL]}
            volumeMounts:
            - {name: download, mountPath: /tmp}
          volumes:
          - {name: download, emptyDir: {}} # A snapshot from a bucket is downloaded to this directory.
