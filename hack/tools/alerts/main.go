// Command alerts runs files of the format of 'promtool test rules', as far as they test alerts, with Prometheus' own parser, query engine and
// templates. It is much smaller than promtool, which takes minutes to build, because that has the clients of all clouds in it.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/rulefmt"
	"github.com/prometheus/prometheus/promql"
	"github.com/prometheus/prometheus/promql/parser"
	"go.yaml.in/yaml/v3"
)

// testFile is a file of tests.
type testFile struct {
	RuleFiles []string       `yaml:"rule_files"`
	Every     model.Duration `yaml:"evaluation_interval"`
	Tests     []test         `yaml:"tests"`
}

type test struct {
	Name     string         `yaml:"name"`
	Interval model.Duration `yaml:"interval"`
	Series   []struct {
		Series string `yaml:"series"`
		Values string `yaml:"values"`
	} `yaml:"input_series"`
	Alerts []struct {
		Name string         `yaml:"alertname"`
		At   model.Duration `yaml:"eval_time"`
		Want []alert        `yaml:"exp_alerts"`
	} `yaml:"alert_rule_test"`
	// Overall is an addition to promtool's format. It names all alerts that fire at any time until the end.
	Overall *struct {
		End  model.Duration `yaml:"end"`
		Want []string       `yaml:"exp_alertnames"`
		// Print replaces the comparison. The time at which each alert first fires is printed as JSON, in nanoseconds.
		Print bool `yaml:"print"`
	} `yaml:"overall"`
}

// alert is an alert that fires.
type alert struct {
	Labels      map[string]string `yaml:"exp_labels"`
	Annotations map[string]string `yaml:"exp_annotations"`
}

func main() {
	failed := len(os.Args) < 2
	for _, path := range os.Args[1:] {
		if err := run(path); err != nil {
			fmt.Fprintf(os.Stderr, "%s: %v\n", path, err)
			failed = true
		}
	}
	if failed {
		os.Exit(1)
	}
}

// run checks the rules that a file names, and runs its tests.
func run(path string) error {
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	var file testFile
	if err := yaml.Unmarshal(text, &file); err != nil {
		return err
	}
	language := parser.NewParser(parser.Options{})
	rules := map[string]rulefmt.Rule{}
	for _, name := range file.RuleFiles {
		groups, errs := rulefmt.ParseFile(filepath.Join(filepath.Dir(path), name), false, model.UTF8Validation, language, slog.Default())
		if len(errs) > 0 {
			return errors.Join(errs...)
		}
		for _, g := range groups.Groups {
			for _, r := range g.Rules {
				rules[r.Alert] = r
			}
		}
	}
	var errs []error
	for _, t := range file.Tests {
		data, err := load(language, t)
		if err != nil {
			return fmt.Errorf("%s: %w", t.Name, err)
		}
		e := evaluation{engine: promql.NewEngine(promql.EngineOpts{MaxSamples: 100_000, Timeout: time.Minute, Parser: language}), data: data, every: time.Duration(file.Every)}
		if o := t.Overall; o != nil {
			first, err := e.everFiring(context.Background(), rules, time.Duration(o.End))
			if err != nil {
				return fmt.Errorf("%s: %w", t.Name, err)
			}
			slices.Sort(o.Want)
			if o.Print {
				errs = append(errs, json.NewEncoder(os.Stdout).Encode(first))
			} else if got := slices.Sorted(maps.Keys(first)); !slices.Equal(got, o.Want) {
				errs = append(errs, fmt.Errorf("%s: fires %v, want %v", t.Name, got, o.Want))
			}
		}
		for _, a := range t.Alerts {
			rule, known := rules[a.Name]
			if !known {
				return fmt.Errorf("%s: there is no alert %s", t.Name, a.Name)
			}
			got, _, err := e.firing(context.Background(), rule, time.Duration(a.At))
			if err != nil {
				return fmt.Errorf("%s: %w", t.Name, err)
			}
			if !same(got, a.Want) {
				errs = append(errs, fmt.Errorf("%s: after %s fires\n%+v, want\n%+v", t.Name, a.At, got, a.Want))
			}
		}
	}
	return errors.Join(errs...)
}
