# An EtcdMember as etcd-druid may define it one day. It has the status of DEP-04, and no spec.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdmembers.druid.gardener.cloud
spec:
  group: druid.gardener.cloud
  names: {kind: EtcdMember, plural: etcdmembers}
  scope: Namespaced
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          status:
            type: object
            properties:
              id: {type: string}
              clusterID: {type: string}
              peerTLSEnabled: {type: boolean}
              dbSize: {x-kubernetes-int-or-string: true}
              dbSizeInUse: {x-kubernetes-int-or-string: true}
              transitions:
                type: array
                items:
                  type: object
                  properties:
                    state: {type: string}
                    subState: {type: string}
                    reason: {type: string}
                    transitionTime: {type: string, format: date-time}
