package safety

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// memberLayout has directories as "DATA" or "DATA WAL". Declared ones that end in "!" are certain, those in "!!" annotated, and found ones in "?" lack the log.
func memberLayout(pod, declared, found string) MemberLayout {
	parse := func(text string) model.DataLayout {
		data, log, _ := strings.Cut(strings.TrimRight(text, "!?"), " ")
		return model.DataLayout{Data: data, WAL: log}
	}
	return MemberLayout{
		Pod: pod, Found: parse(found), LogMissing: strings.HasSuffix(found, "?"),
		Declared: model.DeclaredLayout{
			DataLayout: parse(declared), Certain: strings.HasSuffix(declared, "!"), Annotated: strings.HasSuffix(declared, "!!"), Why: "unreadable",
		},
	}
}

func TestLayoutOf(t *testing.T) {
	for _, c := range []struct {
		name string
		// declared and found are those of main-0, whose directories are wanted, main-1 and main-2.
		declared, found [3]string
		want            string
	}{
		{"nothing is known", [3]string{}, [3]string{}, "error: unreadable, and the directory was not found on any member's volume"},
		{"settings alone", [3]string{"d/a"}, [3]string{}, "d/a"},
		{"certain settings that a volume contradicts", [3]string{"d/new!"}, [3]string{"d/old"}, "error: the settings of main-0 specify d/new, but the member's files are in d/old"},
		{"the annotation before all else", [3]string{"d/new!!"}, [3]string{"d/old"}, "d/new"},
		{"certainly on no claim", [3]string{"!"}, [3]string{"d/old"}, "error: unreadable"},
		{"own data before a script", [3]string{"d/a"}, [3]string{"d/b l"}, "d/b and l"},
		{"own data without its log", [3]string{"d/a l"}, [3]string{"d/a?"}, "d/a and l"},
		{"a script that a volume confirms", [3]string{"d/n1", "d/n2", "d/n3"}, [3]string{2: "d/n3"}, "d/n1"},
		{"a script that a volume contradicts", [3]string{"d", "d", "d"}, [3]string{2: "d/main-2"}, "d/main-0"},
		{"a script whose log a volume contradicts", [3]string{"d", "d", "d"}, [3]string{2: "d l"}, "d and l"},
		{"the pod's name", [3]string{}, [3]string{2: "d2/main-2.etcd l/main-2"}, "d2/main-0.etcd and l/main-0"},
		{"a witness without a log counts last", [3]string{}, [3]string{"d/a?", "d/a?", "d/a d/wal"}, "d/a and d/wal"},
		{"all are corrupt", [3]string{}, [3]string{"d/v3?"}, "d/v3"},
		{"a number of one witness", [3]string{}, [3]string{2: "d/member2"}, "error: the directories cannot be derived from the directories of main-2 (d/member2)"},
		{"a number that stays", [3]string{}, [3]string{1: "d/v2", 2: "d/v2"}, "d/v2"},
		{"the ordinal", [3]string{}, [3]string{1: "d/member1", 2: "d/member2"}, "d/member0"},
		{"witnesses differ", [3]string{}, [3]string{1: "d/a", 2: "d/b"}, "error: the directories cannot be derived from the directories of main-1 (d/a) and main-2 (d/b)"},
	} {
		var all []MemberLayout
		for i, pod := range []string{"main-0", "main-1", "main-2"} {
			all = append(all, memberLayout(pod, c.declared[i], c.found[i]))
		}
		l, err := LayoutOf("main-0", all)
		got := l.String()
		if err != nil {
			got = "error: " + err.Error()
		}
		if got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}
