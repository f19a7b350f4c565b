// Package facts answers questions about what was observed: pods, PVCs, nodes, tasks, logs and the members' responses. It makes no findings and gives no advice.
//
// These terms are used throughout internal/health:
//   - A member serves if it responds to linearizable reads. Such a read needs a quorum, so one member that serves proves the quorum.
//   - A published status is the status of an EtcdMember. The publisher is the agent in the member's pod, or else the controller, which is then called the observer.
//   - A workload is an Etcd resource or a StatefulSet. Members on hosts are static pods or services of a machine, and are repaired by hand.
//   - Ephemeral data is on an emptyDir or on no volume, so the data ends with the pod.
//   - etcd files are bare logs of etcd and the output of etcdctl, without Kubernetes objects.
package facts
