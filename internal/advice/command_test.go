package advice

import "testing"

// Flux removes the fields that kubectl sets under its default field managers.
func TestCommandsThatSetFieldsNameTheirManager(t *testing.T) {
	for want, c := range map[string]Command{
		"kubectl annotate sts main a=b -n ns --field-manager=etcdmember":    Kubectl("annotate sts", "main", "a=b").In("ns"),
		"kubectl label sts/main a=b --field-manager=etcdmember":             Kubectl("label").With("sts/main", "a=b"),
		"kubectl --context c patch pv a -p '{}' --field-manager=etcdmember": Kubectl("patch pv", "a").With("-p", "{}").Via(Route{Kubectl: " --context c"}),
		"kubectl get pv patch": Kubectl("get pv", "patch"),
	} {
		if got := c.String(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
