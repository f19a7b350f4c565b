// Command pick prints the arguments with which 'go test' runs the tests of the named groups. Without arguments, pick
// lists every test with its groups. Run the command in the root of the repository.
package main

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "pick:", err)
		os.Exit(1)
	}
}

func run(groups []string) error {
	tests, err := readTests(os.DirFS("."))
	if err != nil {
		return err
	}
	if len(groups) == 0 {
		for _, t := range tests {
			fmt.Println(t.dir, t.name, t.groups())
		}
		return nil
	}
	args, err := arguments(tests, groups...)
	if err != nil {
		return err
	}
	fmt.Println(args)
	return nil
}

// arguments returns a -run flag and packages. An empty group is an error, because its target would pass without a test.
func arguments(tests []test, groups ...string) (string, error) {
	var names, packages []string
	for _, group := range groups {
		before := len(names)
		for _, t := range tests {
			if slices.Contains(t.groups(), tier.Group(group)) {
				names, packages = append(names, t.name), append(packages, "./"+t.dir)
			}
		}
		if len(names) == before {
			return "", fmt.Errorf("group %q has no tests; test/tier lists the groups", group)
		}
	}
	return fmt.Sprintf("-run=^(%s)$ %s", joinUnique(names, "|"), joinUnique(packages, " ")), nil
}

func joinUnique(items []string, separator string) string {
	slices.Sort(items)
	return strings.Join(slices.Compact(items), separator)
}
