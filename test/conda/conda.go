// Package conda installs prebuilt programs from conda-forge into the project's cache.
package conda

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

// Install creates the named environment with micromamba, unless the environment exists. It returns the directory of
// the programs.
func Install(ctx context.Context, name string, packages ...string) (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	cache = filepath.Join(cache, "kubectl-etcdmember", "conda")
	dir := filepath.Join(cache, name)
	// An interrupted installation lacks the marker, and is repeated.
	bin, marker := filepath.Join(dir, "bin"), filepath.Join(dir, ".complete")
	if _, err := os.Stat(marker); err == nil {
		return bin, nil
	}
	args := []string{"create", "--yes", "--prefix", dir, "--override-channels", "--channel", "conda-forge"}
	cmd := exec.CommandContext(ctx, "micromamba", append(args, packages...)...)
	cmd.Env = append(os.Environ(), "MAMBA_ROOT_PREFIX="+filepath.Join(cache, ".root"))
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("installing %s from conda-forge: %w\n%s", name, err, out)
	}
	return bin, os.WriteFile(marker, nil, 0o644)
}
