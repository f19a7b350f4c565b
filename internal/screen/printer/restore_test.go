package printer

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestRestoreDataDetails(t *testing.T) {
	const sound = v1alpha1.RestoreDataSound
	task := &v1alpha1.EtcdMemberTask{Status: v1alpha1.EtcdMemberTaskStatus{Restore: &v1alpha1.TaskRestore{Data: []v1alpha1.RestoreData{
		{Member: "main-0", State: sound, ClusterID: "c1", Term: 3, Index: 9, Revision: 1},
		{Member: "main-1", State: sound, ClusterID: "c1", Term: 2, Index: 204, Revision: 196, Learner: new(true), V2Keys: new(true), Message: "alarm NOSPACE is raised"},
		{Member: "main-2", State: v1alpha1.RestoreDataUnknown, Message: "permission denied"},
	}}}}
	var out strings.Builder
	if err := WriteRestoreData(&out, task); err != nil {
		t.Fatal(err)
	}
	const want = `MEMBER   DATA           TERM/INDEX   REVISION    LAST-WRITTEN   DETAILS
main-0   Sound(EMPTY)   3/9          1           <unknown>      history 2 of 2, cluster c1; the database contains no keys
main-1   Sound          2/204        196         <unknown>      history 1 of 2, cluster c1; learner; has keys of the v2 API; alarm NOSPACE is raised
main-2   Unknown        <unknown>    <unknown>   <unknown>      permission denied
`
	if out.String() != want {
		t.Errorf("got\n%s", out.String())
	}
}
