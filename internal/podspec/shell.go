package podspec

import (
	"maps"
	"path"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"
)

const (
	// workingDir is the variable that has the shell's directory.
	workingDir = "PWD"
	// maxSteps bounds the work on scripts, which can call themselves.
	maxSteps = 2000
)

var shells = []string{"sh", "bash", "ash", "dash"}

// shell follows a start script along all of its branches, and notes each start of etcd. It runs no program.
type shell struct {
	pod Pod
	// mounts are the variables that the kubelet has used for the container's mounts.
	mounts, vars variables
	functions    map[string]*syntax.Stmt
	// locals are the variables of the function that is being followed.
	locals []string
	// written has the files that the script has made from here-documents.
	written map[string]string
	// starts lists the starts of etcd. others lists the starts of other programs in the image, which may pass their flags on to etcd.
	starts, others []start
	// exported contains the variables that the script passes to programs. exportsAll is true after "set -a".
	exported   map[string]bool
	exportsAll bool
	// unread is true if variables may come from an unreadable source. returns is true if the current function may have returned.
	unread, returns bool
	// scripted is true if a script was read. ended is true if the current branch has left the shell.
	scripted, ended bool
	steps           int
	// execs counts the starts of etcd that replace the shell. hasUnreadScript is true if a script is called that cannot be followed.
	execs                                           int
	hasBackgroundJob, inBackground, hasUnreadScript bool
}

func newShell(p Pod, env variables) *shell {
	s := &shell{pod: p, mounts: env, vars: maps.Clone(env), functions: map[string]*syntax.Stmt{}, written: map[string]string{}, exported: map[string]bool{}}
	s.vars[workingDir] = p.workingDir()
	return s
}

// follow returns the flags that a container's command gives to etcd.
func (s *shell) follow(words []string) start {
	c := s.pod.Container
	onlyFlags := len(c.Command) == 0 && len(words) > 0 && isFlag(words[0])
	if !onlyFlags {
		s.run(words)
	}
	if s.steps > maxSteps {
		s.addUnknownStart()
	}
	switch {
	case len(s.starts) > 0:
		return mergeStarts(s.starts, flagDataDir, flagWALDir, flagForce)
	case len(s.others) > 0:
		return mergeStarts(s.others, flagForce)
	case s.scripted:
		return s.startWith(nil, false)
	}
	// The image's entrypoint starts etcd, and probably passes the arguments on.
	return s.startWith(words[slices.Index(words, "--")+1:], onlyFlags || (len(words) == 0 && etcdImages.MatchString(c.Image)))
}

// mergeStarts merges the flags of all starts. A start may omit flags that are not required, because etcd needs many flags only for the first
// start.
func mergeStarts(starts []start, required ...string) start {
	all := starts[0]
	for _, other := range starts[1:] {
		all.given.merge(other.given)
		all.effective.merge(other.effective, required...)
	}
	return all
}

// addUnknownStart records a start with unknown flags, for a script that cannot be followed.
func (s *shell) addUnknownStart() {
	s.hasUnreadScript = true
	s.starts = append(s.starts, s.startWith([]string{"--" + flagDataDir, unknown, "--" + flagPeerURLs, unknown}, false))
}

func (s *shell) file(name string) (string, bool) {
	name = absolute(s.vars[workingDir], name)
	if text, ok := s.written[name]; ok && !strings.Contains(name, unknown) {
		return text, true
	}
	return s.pod.file(name, s.mounts)
}

// run follows a command.
func (s *shell) run(words []string) {
	if s.steps++; len(words) == 0 || s.steps > maxSteps {
		return
	}
	program, args := path.Base(words[0]), words[1:]
	switch {
	case s.functions[words[0]] != nil:
		s.callFunction(s.functions[words[0]], args)
	case program == "etcd":
		if !slices.Contains(args, "--version") {
			s.starts = append(s.starts, s.startWith(args, true))
		}
	case program == "exec":
		if len(args) > 0 && path.Base(args[0]) == "etcd" && !s.inBackground {
			s.execs++
		}
		s.run(args)
		s.ended = s.ended || len(args) > 0
	case program == "read", program == "unset":
		s.forget(args)
	case program == "set":
		s.set(args)
	case program == "return":
		s.returns = true
	case slices.Contains([]string{"echo", "printf", "etcdctl", "etcdutl", "etcdbrctl"}, program): // their flags are not for etcd
	case program == "exit":
		s.ended = true
	case program == "cd" && len(args) == 1:
		s.vars[workingDir] = absolute(s.vars[workingDir], args[0])
	case (program == "." || program == "source") && len(args) > 0:
		_, readable := s.file(args[0])
		s.unread = s.unread || !readable
		s.runFile(args[0], nil)
	case slices.Contains(shells, program):
		s.runShell(args)
	case slices.Contains([]string{"gosu", "su-exec"}, program) && len(args) > 0:
		s.run(args[1:])
	case slices.Contains([]string{"etcdmember-agent", "tini", "dumb-init", "env", "nice", "ionice", "nohup"}, program):
		s.runWrapped(args)
	default:
		s.runFile(words[0], args)
	}
}

// set interprets the shell's set command.
func (s *shell) set(args []string) {
	for i, word := range args {
		if word == "--" {
			s.vars["@"] = bounded(strings.Join(args[i+1:], " "))
			return
		}
		s.exportsAll = s.exportsAll || word == "allexport" || (isFlag(word) && strings.Contains(word, "a"))
	}
}

// runWrapped follows the command in the arguments of a wrapper program, such as tini or env.
func (s *shell) runWrapped(args []string) {
	args = args[slices.Index(args, "--")+1:]
	for i, word := range args {
		name, value, assigns := strings.Cut(word, "=")
		switch {
		case strings.HasPrefix(word, "-"), strings.Trim(word, "0123456789") == "":
		case assigns:
			s.vars[name], s.exported[name] = value, true
		default:
			s.run(args[i:])
			return
		}
	}
}

func (s *shell) runShell(args []string) {
	inline := false
	for i, word := range args {
		switch {
		case strings.HasPrefix(word, "--"), i > 0 && strings.HasPrefix(args[i-1], "-") && strings.HasSuffix(args[i-1], "o"): // -o pipefail
		case strings.HasPrefix(word, "-"):
			inline = inline || strings.Contains(word, "c")
		case inline:
			s.runScript(word, args[min(i+2, len(args)):])
			return
		default:
			s.runFile(word, args[i+1:])
			return
		}
	}
}

func (s *shell) runFile(name string, args []string) {
	if text, ok := s.file(name); ok {
		s.runScript(text, args)
		return
	}
	// A file of variables, which the script reads with "source", rarely starts anything.
	s.hasUnreadScript = s.hasUnreadScript || (args != nil && path.Ext(name) == ".sh")
	if s.scripted && slices.ContainsFunc(args, func(word string) bool { return strings.HasPrefix(word, "--") }) {
		s.others = append(s.others, s.startWith(args, false))
	}
}

func (s *shell) runScript(text string, args []string) {
	s.scripted = true
	if len(args) > 0 {
		s.vars["@"] = strings.Join(args, " ")
	}
	if len(text) <= maxText {
		if file, err := syntax.NewParser().Parse(strings.NewReader(text), ""); err == nil {
			s.statements(file.Stmts)
			return
		}
	}
	s.addUnknownStart()
}
