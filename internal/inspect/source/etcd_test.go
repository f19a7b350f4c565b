package source

import (
	"encoding/json"
	"testing"
)

// TestRubbishInAnEtcdsStatus: members are known by their Leases, whatever is in the status. druid's schema rejects most of it today.
func TestRubbishInAnEtcdsStatus(t *testing.T) {
	for _, status := range []string{
		`[]`, `"none"`, `{"members":{}}`, `{"members":[null,7,{"name":5},{"name":"main-0","id":[]}]}`, `{"conditions":"all well"}`,
		`{"observedGeneration":"first","lastOperation":[]}`,
	} {
		var value any
		if err := json.Unmarshal([]byte(status), &value); err != nil {
			t.Fatal(err)
		}
		etcd := anEtcd(object{"replicas": 1}, nil)
		etcd["status"] = value
		clusters := setOf(t, etcd, aMemberLease("main-0")).Clusters()
		if len(clusters) != 1 || clusters[0].Wanted.Value != 1 || len(clusters[0].Members) != 1 || clusters[0].Members[0].ID.Value != "a0" {
			t.Errorf("%s: %+v", status, clusters)
		}
	}
}
