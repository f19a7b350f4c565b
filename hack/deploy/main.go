// Command deploy is 'make deploy': it builds the images of this checkout, brings them to a cluster's nodes, and runs 'install' with them.
package main

import (
	"bufio"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/term"

	"github.com/etcdmember/kubectl-etcdmember/hack/image/images"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// deployment is one run.
type deployment struct {
	context, registry, load, pullSecret string
	yes, withPlugin                     string
	ldflags, version, commit            string
	plugin                              string
	// installFlags are the user's flags of 'install'.
	installFlags []string
}

// delivery is a way to bring images to the nodes.
type delivery interface {
	// String says where the images go.
	String() string
	// deliver takes a program's image for each architecture, and returns the reference by which pods run it.
	deliver(ctx context.Context, program string, specs []images.Spec) (string, error)
}

func main() {
	d := &deployment{}
	flag.StringVar(&d.context, "context", "", "context of the kubeconfig; default: the current one")
	flag.StringVar(&d.registry, "registry", "", "repository below which the images are pushed")
	flag.StringVar(&d.load, "load", "", "command that gives an image archive, its last argument, to all nodes")
	flag.StringVar(&d.pullSecret, "pull-secret", "", "no: the nodes pull private images without a Secret")
	flag.StringVar(&d.yes, "yes", "", "1: do not ask for confirmation")
	flag.StringVar(&d.withPlugin, "with-plugin", "", "1: also deliver an image of the plugin, for CronJobs")
	flag.StringVar(&d.ldflags, "ldflags", "", "flags of the linker")
	flag.StringVar(&d.version, "version", "dev", "version of the binaries")
	flag.StringVar(&d.commit, "commit", "", "commit that they are built from")
	flag.StringVar(&d.plugin, "plugin", "bin/kubectl-etcdmember", "the plugin")
	flag.Parse()
	d.installFlags = flag.Args()
	if err := d.run(context.Background()); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func (d *deployment) run(ctx context.Context) error {
	if err := d.validate(); err != nil {
		return err
	}
	namespace, err := d.namespace(ctx)
	if err != nil {
		return err
	}
	c, err := readCluster(ctx, d.context)
	if err != nil {
		return err
	}
	way, err := d.delivery(c)
	if err != nil {
		return err
	}
	fmt.Printf("Cluster:  %s\nImages:   %s for %s, %s\nInstall:  CRDs, roles, admission policies, and the controller in namespace %s\n",
		c, plural.Enumerate(d.programs()), strings.Join(c.architectures, " and "), way, namespace)
	if err := d.confirm(); err != nil {
		return err
	}
	refs := map[string]string{}
	for _, program := range d.programs() {
		specs, err := d.build(ctx, program, c.architectures)
		if err != nil {
			return err
		}
		if refs[program], err = way.deliver(ctx, program, specs); err != nil {
			return err
		}
		fmt.Println("delivered", refs[program])
	}
	usesSecret := false
	if r, isPushed := way.(*registry); isPushed && d.pullSecret == "" && !(public(ctx, refs["agent"]) && public(ctx, refs["controller"])) {
		if usesSecret, err = c.findPullSecret(ctx, namespace, r); err != nil {
			return err
		}
	}
	if err := d.install(ctx, c, refs, usesSecret); err != nil {
		return err
	}
	if usesSecret {
		if err := c.adoptPullSecret(ctx, namespace); err != nil {
			return err
		}
	}
	fmt.Printf("Next: %s status -A --context %s\n", d.command(), c.context)
	return nil
}

// programs returns the programs whose images are delivered.
func (d *deployment) programs() []string {
	if d.withPlugin != "" {
		return []string{"agent", "controller", "plugin"}
	}
	return []string{"agent", "controller"}
}

func (d *deployment) validate() error {
	switch {
	case d.registry != "" && d.load != "":
		return errors.New("REGISTRY and LOAD are both set: set one")
	case d.pullSecret != "" && d.pullSecret != "no":
		return fmt.Errorf("PULL_SECRET=%s: the only value is no", d.pullSecret)
	case d.yes != "" && d.yes != "1":
		return fmt.Errorf("YES=%s: the only value is 1", d.yes)
	case d.withPlugin != "" && d.withPlugin != "1":
		return fmt.Errorf("WITH_PLUGIN=%s: the only value is 1", d.withPlugin)
	}
	// These flags would make 'install' do nothing, or do something other than what the user confirmed.
	own := []string{"--context", "--kubeconfig", "--cluster", "--server", "-s", "--image", "--agent-image", "--dry-run", "--diff"}
	for _, word := range d.installFlags {
		if name, _, _ := strings.Cut(word, "="); slices.Contains(own, name) {
			return fmt.Errorf("INSTALL_FLAGS can't have %s: choose the cluster with CONTEXT or KUBECONFIG, or run 'kubectl etcdmember install' yourself", name)
		}
	}
	return nil
}

// namespace asks the plugin where the controller would run, which also checks the user's flags before anything is built.
func (d *deployment) namespace(ctx context.Context) (string, error) {
	args := append([]string{"install", "--image=none", "--agent-image=none"}, d.installFlags...)
	cmd := exec.CommandContext(ctx, d.plugin, append(args, "--dry-run=client", "-o", `jsonpath={.items[?(@.kind=="Deployment")].metadata.namespace}`)...)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("can't check INSTALL_FLAGS with %s: %w", d.plugin, err)
	}
	if len(out) == 0 {
		return "", errors.New("INSTALL_FLAGS leave out the controller, so no image is needed: run 'kubectl etcdmember install' with them")
	}
	return string(out), nil
}

// delivery chooses how the images reach the nodes.
func (d *deployment) delivery(c *cluster) (delivery, error) {
	if d.registry == "" {
		return newLoader(d.load, c)
	}
	return newRegistry(d.registry, d.version, d.programs())
}

func (d *deployment) confirm() error {
	if d.yes != "" {
		return nil
	}
	if !term.IsTerminal(int(os.Stdin.Fd())) {
		return errors.New("can't ask for confirmation: standard input is not a terminal; confirm with YES=1")
	}
	fmt.Print("Go on? [y/N] ")
	answer, err := bufio.NewReader(os.Stdin).ReadString('\n')
	if err != nil && !errors.Is(err, io.EOF) {
		return fmt.Errorf("can't read the confirmation: %w", err)
	}
	if answer = strings.ToLower(strings.TrimSpace(answer)); answer != "y" && answer != "yes" {
		return errors.New("not confirmed: nothing was changed")
	}
	return nil
}

// build compiles a program for each architecture, into the files that 'make image' uses.
func (d *deployment) build(ctx context.Context, program string, architectures []string) ([]images.Spec, error) {
	var specs []images.Spec
	name := "etcdmember-" + program
	if program == "plugin" {
		name = "kubectl-etcdmember"
	}
	for _, arch := range architectures {
		fmt.Printf("building %s for linux/%s\n", name, arch)
		binary := filepath.Join("bin", "linux-"+arch, name)
		cmd := exec.CommandContext(ctx, "go", "build", "-ldflags", d.ldflags, "-o", binary, "./cmd/"+name)
		cmd.Env, cmd.Stderr = append(os.Environ(), "GOOS=linux", "GOARCH="+arch, "CGO_ENABLED=0"), os.Stderr
		if err := cmd.Run(); err != nil {
			return nil, fmt.Errorf("can't build %s for linux/%s: %w", name, arch, err)
		}
		spec := images.Single("etcdmember.local/"+program, name, binary)
		spec.Architecture, spec.Labels = arch, images.Labels(d.version, d.commit)
		specs = append(specs, spec)
	}
	return specs, nil
}

// install runs the plugin. If usesSecret is true, the images are pulled with the pull Secret.
func (d *deployment) install(ctx context.Context, c *cluster, refs map[string]string, usesSecret bool) error {
	args := []string{"install", "--context=" + c.context, "--image=" + refs["controller"], "--agent-image=" + refs["agent"]}
	if usesSecret {
		args = append(args, "--image-pull-secrets="+pullSecret, "--controller-args="+manifests.AgentPullSecretFlag+pullSecret)
	}
	cmd := exec.CommandContext(ctx, d.plugin, append(args, d.installFlags...)...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("%s install: %w", d.plugin, err)
	}
	return nil
}

// command is how the user runs the plugin.
func (d *deployment) command() string {
	if _, err := exec.LookPath("kubectl-etcdmember"); err == nil {
		return "kubectl etcdmember"
	}
	return d.plugin
}
