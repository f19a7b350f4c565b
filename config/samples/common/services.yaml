# Members find each other by this Service. It includes members that are not ready, because they need each other to become ready.
apiVersion: v1
kind: Service
metadata:
  name: main-peer
  labels: &labels
    app.kubernetes.io/name: etcd
    app.kubernetes.io/instance: main
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: *labels
  ports:
  - {name: peer, port: 2380}
  - {name: client, port: 2379}
---
# Clients use this Service, which has only ready members.
apiVersion: v1
kind: Service
metadata:
  name: main-client
  labels: &labels
    app.kubernetes.io/name: etcd
    app.kubernetes.io/instance: main
spec:
  selector: *labels
  ports:
  - {name: client, port: 2379}
---
# Lets drains evict one member at a time. Exactly one PodDisruptionBudget must select each pod. Evictions fail if there are two.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: main
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: etcd
      app.kubernetes.io/instance: main
