package safety

import "testing"

func TestIDFileOfNewVolume(t *testing.T) {
	for name, c := range map[string]struct {
		// data and idFile are those of main-0, whose ID file is wanted, main-1 and main-2.
		data, idFile [3]string
		isDirect     bool
		want         string
	}{
		"the member's own file": {data: [3]string{"d/e", "d/e"}, idFile: [3]string{"d/own", "d/other"}, want: "d/own"},
		"only a peer has one":   {data: [3]string{"d/e", "d/e"}, idFile: [3]string{1: "d/id"}, want: "d/id"},
		"the pod's name":        {data: [3]string{"", "d/e", "d/e"}, idFile: [3]string{2: "d/main-2.id"}, want: "d/main-0.id"},
		"the ordinal":           {data: [3]string{"", "d/n1/e", "d/n2/e"}, idFile: [3]string{1: "d/n1/id"}, want: "d/n0/id"},
		"no member has one":     {data: [3]string{"d/e", "d/e"}},
		"no script":             {data: [3]string{"d/e"}, idFile: [3]string{"d/id"}, isDirect: true},
	} {
		var all []MemberLayout
		for i, pod := range []string{"main-0", "main-1", "main-2"} {
			m := memberLayout(pod, "", c.data[i])
			m.Found.IDFile, m.Declared.MayNeedFiles = c.idFile[i], !c.isDirect
			all = append(all, m)
		}
		if got, err := LayoutOf("main-0", all); err != nil || got.IDFile != c.want {
			t.Errorf("%s: got %+v, %v, want the ID file %q", name, got, err, c.want)
		}
	}
}
