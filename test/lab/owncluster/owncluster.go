// Package owncluster decides whether tests and the demo use a cluster other than the lab. Both overwrite roles and admission policies. The
// user must therefore name the context explicitly, because the current context may be production.
package owncluster

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"
)

// EnvContext names the context of the user's kubeconfig to use.
const EnvContext = "ETCDMEMBER_TEST_CONTEXT"

// EnvLab set to 1 chooses the lab in spite of EnvContext.
const EnvLab = "ETCDMEMBER_LAB"

// Kubeconfig writes a kubeconfig with only the named context into the user's cache directory, and returns the path. A run therefore stays
// on the same cluster if the user switches contexts. An empty path means that the lab is used.
func Kubeconfig() (string, error) {
	name := os.Getenv(EnvContext)
	if name == "" || os.Getenv(EnvLab) == "1" {
		return "", nil
	}
	path, err := extract(name)
	if err != nil {
		return "", fmt.Errorf("using context %q, which %s names: %w", name, EnvContext, err)
	}
	return path, nil
}

func extract(name string) (string, error) {
	config, err := clientcmd.NewDefaultClientConfigLoadingRules().Load()
	if err != nil {
		return "", err
	}
	config.CurrentContext = name
	if err := api.MinifyConfig(config); err != nil {
		return "", err
	}
	text, err := clientcmd.Write(*config)
	cache, cacheErr := os.UserCacheDir()
	if err := errors.Join(err, cacheErr); err != nil {
		return "", err
	}
	dir := filepath.Join(cache, "kubectl-etcdmember", "contexts")
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", err
	}
	// The tests of another package may be reading the file.
	path := filepath.Join(dir, fmt.Sprintf("%.8x", sha256.Sum256(text)))
	temporary := fmt.Sprint(path, ".", os.Getpid())
	if err := os.WriteFile(temporary, text, 0o600); err != nil {
		return "", err
	}
	return path, os.Rename(temporary, path)
}
