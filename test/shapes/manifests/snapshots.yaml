# The volume for the periodic snapshots of a chart. Like an NFS share, the volume is mounted by all members.
apiVersion: v1
kind: PersistentVolume
metadata:
  name: {{ .Volume }}
spec:
  capacity: {storage: 128Mi}
  accessModes: [ReadWriteMany]
  hostPath: {path: {{ .Dir }}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ .Name }}-snapshotter
spec:
  accessModes: [ReadWriteMany]
  storageClassName: ""
  volumeName: {{ .Volume }}
  resources:
    requests: {storage: 128Mi}
