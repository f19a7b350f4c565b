package taskview_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/sys/unix"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action/request"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// TestScreens runs the plugin on a pseudo-terminal, against a server that replays the recorded tasks. The user interrupts the command
// as soon as it shows an unfinished task.
func TestScreens(t *testing.T) {
	t.Setenv("TERM", "xterm")
	t.Setenv("NO_COLOR", "1")
	for _, job := range jobs {
		for _, width := range []int{80, 120} {
			t.Run(fmt.Sprint(job, "-", width), func(t *testing.T) {
				var got strings.Builder
				frames := readFrames(t, job)
				for _, f := range frames {
					s := &replay{frame: f}
					if job != "act-roll-volume" {
						got.WriteString(s.run(t, width, "rollout status plain"))
						continue
					}
					const act = "act roll-volume plain --storage-class lab-standard --yes"
					got.WriteString(s.run(t, width, act))
					s = &replay{frame: f, deniesTasks: true}
					got.WriteString("# as a user who may not read tasks\n" + s.run(t, width, act))
				}
				if job == "roll" {
					got.WriteString((&replay{frame: frames[len(frames)-1]}).run(t, width, "rollout status plain -o wide"))
				}
				wantFit(t, got.String(), width)
				wantGolden(t, fmt.Sprintf("testdata/%s-%d.golden", job, width), got.String())
			})
		}
	}
}

func wantGolden(t *testing.T, file, got string) {
	t.Helper()
	if os.Getenv("UPDATE_GOLDEN") != "" {
		e2e.NoError(t, os.WriteFile(file, []byte(got), 0o644))
	}
	want, err := os.ReadFile(file)
	e2e.NoError(t, err)
	if d := cmp.Diff(string(want), got); d != "" {
		t.Errorf("%s (-want +got):\n%s", file, d)
	}
}

// replay is an API server that has one frame. The EtcdMembers report the frame's status for any action that is requested.
type replay struct {
	frame
	deniesTasks bool

	mu    sync.Mutex
	asked map[string]*v1alpha1.MemberAction
}

func (s *replay) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	w.Header().Set("Date", s.Now.UTC().Format(http.TimeFormat))
	w.Header().Set("Content-Type", "application/json")
	list := func(items any) any { return map[string]any{"apiVersion": "v1", "kind": "List", "items": items} }
	var answer any
	switch name := path.Base(r.URL.Path); {
	case name == "etcdmembertasks" && !s.deniesTasks:
		answer = list([]any{s.Task})
	case name == s.Task.Name && !s.deniesTasks:
		answer = s.Task
	case name == "etcdmembers":
		answer = list(s.members())
	case r.Method == http.MethodPatch:
		var patch []struct{ Value json.RawMessage }
		asked := &v1alpha1.MemberAction{}
		if json.NewDecoder(r.Body).Decode(&patch) != nil || json.Unmarshal(patch[1].Value, asked) != nil {
			w.WriteHeader(http.StatusBadRequest)
		}
		m := s.Members[slices.Index(request.Names(s.Members), name)].DeepCopy()
		if m.Spec.Action, m.Status.Action = asked, nil; !r.URL.Query().Has("dryRun") {
			s.asked[name] = asked
		}
		answer = m
	default:
		w.WriteHeader(http.StatusForbidden)
		answer = map[string]any{"apiVersion": "v1", "kind": "Status", "code": http.StatusForbidden, "reason": "Forbidden", "message": "forbidden"}
	}
	_ = json.NewEncoder(w).Encode(answer)
}

func (s *replay) members() (all []*v1alpha1.EtcdMember) {
	for _, m := range s.Members {
		m = m.DeepCopy()
		if m.Spec.Action = s.asked[m.Name]; m.Spec.Action == nil {
			m.Status.Action = nil
		} else {
			m.Status.Action.ID = m.Spec.Action.ID
		}
		all = append(all, m)
	}
	return all
}

// erasure matches the control sequence that removes the previous page.
var erasure = regexp.MustCompile(`\r\x1b\[(\d+)A\x1b\[J`)

// run returns the command, and what the terminal shows. For an unfinished task, that is the screen before and after the interrupt.
func (s *replay) run(t *testing.T, width int, command string) string {
	t.Helper()
	s.asked = map[string]*v1alpha1.MemberAction{}
	server := httptest.NewServer(s)
	defer server.Close()
	user, program := e2e.OpenTerminal(t)
	e2e.NoError(t, unix.IoctlSetWinsize(int(program.Fd()), unix.TIOCSWINSZ, &unix.Winsize{Col: uint16(width), Row: 40}))
	ctx, interrupt := context.WithTimeout(t.Context(), time.Minute)
	defer interrupt()
	shown := make(chan string)
	go func() {
		all, running, piece := "", "", make([]byte, 1<<16)
		for {
			n, err := user.Read(piece)
			if all += strings.ReplaceAll(string(piece[:max(n, 0)]), "\r\n", "\n"); err != nil {
				break // The program's side is closed.
			}
			if running == "" && strings.Contains(all, "Ctrl-C") && strings.HasSuffix(all, "\n") {
				running = all + "^C\n"
				interrupt()
			}
		}
		shown <- render(running, width) + render(all, width)
	}()

	f := invocation.NewFactory()
	f.Out, f.ErrOut, f.Now = program, program, func() time.Time { return s.Now }
	*f.Config.KubeConfig = filepath.Join(t.TempDir(), "kubeconfig")
	e2e.NoError(t, os.WriteFile(*f.Config.KubeConfig, fmt.Appendf(nil, "{apiVersion: v1, kind: Config, current-context: c, "+
		"contexts: [{name: c, context: {cluster: c, namespace: etcd}}], clusters: [{name: c, cluster: {server: %q}}]}", server.URL), 0o600))
	code := cli.Main(ctx, f, strings.Fields(command))
	e2e.NoError(t, program.Close())
	return fmt.Sprintf("$ %s\n%s[exit code %d]\n\n", command, <-shown, code)
}

// render carries out the erasures in a terminal's input. An erasure that ends within a line leaves a remark.
func render(input string, width int) string {
	for {
		at := erasure.FindStringSubmatchIndex(input)
		if at == nil {
			return input
		}
		rows, _ := strconv.Atoi(input[at[2]:at[3]])
		lines := slices.Collect(strings.Lines(input[:at[0]]))
		for ; rows > 0 && len(lines) > 0; lines = lines[:len(lines)-1] {
			rows -= 1 + max(screen.Columns(strings.TrimSuffix(lines[len(lines)-1], "\n"))-1, 0)/width
		}
		if rows != 0 {
			lines = append(lines, "(the wrong number of rows was erased)\n")
		}
		input = strings.Join(lines, "") + input[at[1]:]
	}
}
