package podspec

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Settings describes etcd's configuration in one pod.
type Settings struct {
	// Flags contains the effective flags. Directories are absolute paths.
	Flags Flags
	// Given contains the flags and variables that etcd receives, even if a configuration file makes etcd ignore them.
	Given  Flags
	Layout model.DeclaredLayout
	// PeerURLs are nil if they are unknown.
	PeerURLs []string
	// Scripted is true if a script or an init container may change the data before etcd starts.
	Scripted bool
	// ErasesData is true if a recognized script erases the data when the member starts without a healthy majority.
	ErasesData bool
	// ProvisionalFor is how long after the container's start a script may still stop etcd, and start it again. It is 0 if etcd starts only once.
	ProvisionalFor time.Duration

	places places
	mounts []corev1.VolumeMount
}

// InitialClusterState returns "new" or "existing". It returns an empty string if a script chooses the state, or if the state cannot be read.
func (s Settings) InitialClusterState() string {
	state := s.Flags.Get(flagState)
	seesAllFlags := s.Layout.Certain && !s.Layout.Annotated
	switch {
	case state == "new", state == "existing":
		return state
	case state == "" && seesAllFlags:
		return "new" // This is etcd's default.
	}
	return ""
}

// GeneratesCertificates reports whether etcd creates its own certificates, which are in the directory fixtures of the data directory.
func (s Settings) GeneratesCertificates() bool {
	isOn := func(flag string) bool {
		on, _ := strconv.ParseBool(s.Flags.Get(flag))
		return on
	}
	return isOn("peer-auto-tls") || isOn("auto-tls")
}

// Bootstrap returns the token and the ID with which a member without data starts a cluster. Both are empty unless the initial cluster state is
// new, and the token can be read. The ID is also empty if a setting that the pod does not show may change the ID.
func (s Settings) Bootstrap() (token, memberID string) {
	const flagToken, defaultToken = "initial-cluster-token", "etcd-cluster"
	if s.InitialClusterState() != "new" || !s.Flags.Known(flagToken) {
		return "", ""
	}
	token = cmp.Or(s.Flags.Get(flagToken), defaultToken)
	var listed []string
	for entry := range strings.SplitSeq(s.Flags.Get("initial-cluster"), ",") {
		if name, u, _ := strings.Cut(entry, "="); name == s.Flags.Get(flagName) {
			listed = append(listed, u)
		}
	}
	isTokenCertain := s.Flags.Get(flagToken) != "" || (s.Layout.Certain && !s.Layout.Annotated)
	if isTokenCertain && len(listed) > 0 {
		memberID = model.BootstrapMemberID(listed, token)
	}
	return token, memberID
}

// Read returns the settings of etcd in a pod. Flags in the StatefulSet's annotation override the others.
func Read(p Pod) Settings {
	if p.Set == nil {
		p.Set = &appsv1.StatefulSet{}
	}
	p.Name = cmp.Or(p.Name, unknown)
	return read(p, p.Set.Annotations[v1alpha1.AnnotationEtcdFlags])
}

func read(p Pod, annotation string) Settings {
	if sidecar := p.sidecar(); sidecar != nil {
		p.Container = sidecar
		return readSidecar(p)
	}
	env, complete := p.variables()
	host := variables{"HOSTNAME": p.hostname()}
	maps.Copy(host, env)
	s := newShell(p, host)
	s.unread = !complete
	words := env.expandAll(slices.Concat(p.Container.Command, p.Container.Args))
	found := s.follow(words)
	// Only the command proves that nothing changes the flags on their way to etcd.
	certain := complete && len(p.Container.Command) > 0 && len(s.starts) == 1 && !s.scripted
	host["HOSTNAME"] = p.Name
	declared, _ := parseFlags(strings.Fields(host.expand(annotation)))
	annotated := declared[flagDataDir] != ""
	if annotated && isUnknown(found.effective[flagWALDir]) {
		delete(found.effective, flagWALDir)
	}
	maps.Copy(found.effective, declared)
	settings := p.settings(found, env, certain || annotated)
	settings.Layout.Annotated = annotated
	// The images of the etcd project have no entrypoint script.
	isDirect := !s.scripted && (len(s.starts) == 1 || (len(p.Container.Command) == 0 && etcdImages.MatchString(p.Container.Image)))
	settings.Scripted, settings.ErasesData = !isDirect || p.hasInitContainerOnClaim(), found.erasesWithoutMajority(complete)
	// Bitnami's chart writes its files again if they are missing.
	settings.Layout.MayNeedFiles = settings.Scripted && !s.isBitnamiChart()
	settings.ProvisionalFor = s.provisionalTime(words)
	return settings
}

func (p Pod) settings(s start, env variables, certain bool) Settings {
	return Settings{
		Flags: s.effective, Given: s.given, Layout: p.layout(s.effective, env, certain), PeerURLs: peerURLs(s.effective[flagPeerURLs]),
		places: p.places(s.effective, env), mounts: p.Container.VolumeMounts,
	}
}

// start has the flags of one start of etcd.
type start struct{ given, effective Flags }

// startWith returns the flags that etcd has with these arguments and the shell's variables. With defaults, a missing data directory is etcd's default.
func (s *shell) startWith(args []string, defaults bool) start {
	given, more := parseFlags(args)
	for variable, value := range s.vars {
		name, ok := strings.CutPrefix(variable, variablePrefix)
		if !ok {
			continue
		}
		if _, inherited := s.mounts[variable]; !inherited && !s.exported[variable] && !s.exportsAll {
			value = unknown // etcd inherits the variable only if the image also sets it.
		}
		if name = strings.ReplaceAll(strings.ToLower(name), "_", "-"); !given.Has(name) {
			given[name] = value
		}
	}
	f, complete := maps.Clone(given), !more && !s.unread
	if file := given[flagConfigFile]; file != "" { // etcd ignores everything else then
		f, complete = s.configuration(file), true
	}
	if f[flagDataDir] == "" && defaults && complete {
		f[flagDataDir] = cmp.Or(f[flagName], "default") + ".etcd"
	}
	for _, name := range []string{flagDataDir, flagWALDir} {
		if f[name] != "" {
			f[name] = absolute(s.vars[workingDir], f[name])
		}
	}
	return start{given: given, effective: f}
}

// configuration reads etcd's configuration file.
func (s *shell) configuration(file string) Flags {
	var values map[string]any
	if text, ok := s.file(file); !ok || yaml.Unmarshal([]byte(text), &values) != nil {
		return Flags{flagDataDir: unknown, flagWALDir: unknown}
	}
	f := Flags{}
	for name, value := range values {
		switch value := value.(type) {
		case string:
			f[name] = value
		case float64:
			f[name] = strconv.FormatFloat(value, 'f', -1, 64)
		case bool:
			f[name] = strconv.FormatBool(value)
		case map[string]any:
			s.section(f, name, value)
		}
	}
	return f
}

// section adds the flags that a map in the configuration file stands for.
func (s *shell) section(f Flags, name string, values map[string]any) {
	prefix, ofTLS := map[string]string{"client-transport-security": "", "peer-transport-security": "peer-"}[name]
	for key, value := range values {
		if file, ok := value.(string); ok && ofTLS {
			f[prefix+key] = file
		}
		// etcd-druid lists URLs by the member's name, which can have a prefix.
		if list, ok := value.([]any); ok && strings.HasSuffix("-"+key, "-"+s.pod.Name) {
			f[name] = strings.ReplaceAll(strings.Trim(fmt.Sprint(list), "[]"), " ", ",")
		}
	}
}

// sidecar returns the container from which etcd-druid's wrapper gets all settings. It returns nil if p.Container is not such a wrapper.
func (p Pod) sidecar() *corev1.Container {
	if !slices.Contains(p.Container.Args, "start-etcd") && !slices.Contains(p.Container.Command, "start-etcd") {
		return nil
	}
	all := p.Set.Spec.Template.Spec.Containers
	for i := range all {
		if f, _ := parseFlags(slices.Concat(all[i].Command, all[i].Args)); f[flagDataDir] != "" {
			return &all[i]
		}
	}
	return nil
}

// readSidecar returns the settings that etcd-druid's sidecar, the pod's Container, passes on to etcd.
func readSidecar(p Pod) Settings {
	env, _ := p.variables()
	given, _ := parseFlags(env.expandAll(slices.Concat(p.Container.Command, p.Container.Args)))
	f := newShell(p, env).configuration(cmp.Or(given[flagConfigFile], "/var/etcd/config/etcd.conf.yaml"))
	f[flagDataDir], f[flagWALDir] = given[flagDataDir], given[flagWALDir]
	return p.settings(start{given: given, effective: f}, env, true)
}

// layout translates the directories in the container to directories on the pod's PVCs.
func (p Pod) layout(f Flags, env variables, certain bool) model.DeclaredLayout {
	var dirs []string
	for _, flag := range []string{flagDataDir, flagWALDir} {
		dir := f[flag]
		if dir == "" && flag == flagWALDir {
			dir = path.Join(f[flagDataDir], "member", "wal")
		}
		volume, within := p.onVolume(path.Clean(dir), env)
		if !path.IsAbs(dir) || isUnknown(dir+within) {
			return model.DeclaredLayout{Why: fmt.Sprintf("etcd's --%s cannot be determined from the command, variables or ConfigMaps of container %s", flag, p.Container.Name)}
		}
		if !p.hasTemplate(volume) {
			return model.DeclaredLayout{Certain: certain, Why: fmt.Sprintf("etcd's --%s, %s, is on none of the pod's PVCs", flag, dir)}
		}
		dirs = append(dirs, path.Join(volume, within))
	}
	if dirs[1] == path.Join(dirs[0], "member", "wal") {
		dirs[1] = ""
	}
	return model.DeclaredLayout{Data: dirs[0], WAL: dirs[1], Certain: certain}
}

func peerURLs(text string) []string {
	urls := strings.Split(text, ",")
	for _, u := range urls {
		if parsed, err := url.Parse(u); err != nil || parsed.Host == "" || isUnknown(u) {
			return nil
		}
	}
	return urls
}
