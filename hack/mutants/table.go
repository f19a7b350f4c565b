package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"sigs.k8s.io/yaml"
)

const (
	// rules is the number of safety rules, which are numbered from 1.
	rules = 29
	// mutantsPerRule is the least number of mutants that each rule must have.
	mutantsPerRule = 3
)

// table is the content of one or more files in the directory table.
type table struct {
	Mutants []mutant `json:"mutants"`
}

// mutant is a small change that breaks a safety rule.
type mutant struct {
	// Rule is the number of the broken rule.
	Rule int `json:"rule"`
	// Description says what the mutant does wrong.
	Description string `json:"description"`
	// File is the path of the changed file in the module.
	File string `json:"file"`
	// Old is the text to replace. It must occur in the file exactly once.
	Old string `json:"old"`
	// New replaces Old.
	New string `json:"new"`
	// Tests run in this order until one fails, which kills the mutant.
	Tests []tests `json:"tests"`
}

// tests selects tests of one package.
type tests struct {
	// Package is an argument of go test, such as ./internal/roll.
	Package string `json:"package"`
	// Run is the value of go test's -run.
	Run string `json:"run"`
}

func (ts tests) String() string { return "go test -run '" + ts.Run + "' " + ts.Package }

// readTable reads the mutants of all files that match a pattern.
func readTable(pattern string) (*table, error) {
	paths, err := filepath.Glob(pattern)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", pattern, err)
	}
	if len(paths) == 0 {
		return nil, fmt.Errorf("%s: %w", pattern, os.ErrNotExist)
	}
	all := &table{}
	for _, path := range paths {
		data, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		var part table
		if err := yaml.UnmarshalStrict(data, &part); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		all.Mutants = append(all.Mutants, part.Mutants...)
	}
	return all, nil
}

// check returns an error for each mutant that can't be made and, if the table must be complete, for each rule with too few mutants.
func (t *table) check(complete bool) error {
	var errs []error
	count, described := map[int]int{}, map[string]bool{}
	for _, m := range t.Mutants {
		wrong := func(format string, args ...any) {
			errs = append(errs, fmt.Errorf("mutant %q: "+format, append([]any{m.Description}, args...)...))
		}
		count[m.Rule]++
		if m.Rule < 1 || m.Rule > rules {
			wrong("there is no rule %d", m.Rule)
		}
		if m.Description == "" || described[m.Description] {
			wrong("each needs a description of its own")
		}
		described[m.Description] = true
		if len(m.Tests) == 0 {
			wrong("no tests are named")
		}
		for _, ts := range m.Tests {
			if ts.Package == "" || ts.Run == "" {
				wrong("tests need a package and what to run of it")
			}
		}
		if _, err := m.broken(); err != nil {
			wrong("%w", err)
		}
	}
	for rule := 1; complete && rule <= rules; rule++ {
		if count[rule] < mutantsPerRule {
			errs = append(errs, fmt.Errorf("rule %d has %d mutants: want %d at least", rule, count[rule], mutantsPerRule))
		}
	}
	return errors.Join(errs...)
}

func (t *table) matching(wanted *regexp.Regexp) []mutant {
	var matching []mutant
	for _, m := range t.Mutants {
		if wanted.MatchString(m.Description) {
			matching = append(matching, m)
		}
	}
	return matching
}

// broken returns the text of the changed file.
func (m *mutant) broken() (string, error) {
	data, err := os.ReadFile(m.File)
	if err != nil {
		return "", err
	}
	if m.Old == "" || m.Old == m.New {
		return "", errors.New("it changes nothing")
	}
	// strings.Count would miss overlapping occurrences.
	if first := strings.Index(string(data), m.Old); first < 0 {
		return "", fmt.Errorf("%s does not have the text %q", m.File, m.Old)
	} else if first != strings.LastIndex(string(data), m.Old) {
		return "", fmt.Errorf("%s has the text %q more than once", m.File, m.Old)
	}
	return strings.Replace(string(data), m.Old, m.New, 1), nil
}
