package v1alpha1_test

import (
	"fmt"
	"log"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Register the kinds, and read an EtcdMember.
func Example() {
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		log.Fatal(err)
	}
	const manifest = `{"apiVersion": "druid.gardener.cloud/v1alpha1", "kind": "EtcdMember", "spec": {"podName": "main-0"}, "status": {"id": "a1"}}`
	obj, err := runtime.Decode(serializer.NewCodecFactory(scheme).UniversalDeserializer(), []byte(manifest))
	if err != nil {
		log.Fatal(err)
	}
	member := obj.(*v1alpha1.EtcdMember)
	fmt.Println(member.Spec.PodName, member.Status.ID)
	// Output: main-0 a1
}
