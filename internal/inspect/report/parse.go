package report

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These constants limit the facts that are parsed. A limit on the file size is not enough, because the two bytes of an empty object can
// take thousands of bytes in memory.
const (
	maxFields   = 100
	maxClusters = 100_000
	maxMembers  = 300_000
	// maxValue and maxItems apply to each cluster and to each other top-level field. maxValue is in bytes. maxItems counts the entries of
	// all nested lists and objects.
	maxValue = 8 << 20
	maxItems = 100_000
)

var (
	errNotJSON = errors.New("the file is not valid JSON. Copy the report again")
	errNoFacts = fmt.Errorf("the file contains no facts. Specify a report that was written by '%s'", advice.Plugin("report"))
	errEdited  = errors.New("the report lacks a timestamp or a cluster name, and may have been edited. Copy the report again")
	errTooMany = errors.New("the file contains more facts than a report can have. Copy the report again, or report fewer clusters")
)

// ParseFacts parses FactsFile, and stops at the first invalid cluster.
func ParseFacts(r io.Reader) (Facts, error) {
	p := &parser{from: limited{Reader: r, left: maxValue, exceeded: errTooMany}}
	p.json = json.NewDecoder(&p.from)
	err := p.document()
	var syntax *json.SyntaxError
	switch f := p.facts; {
	case p.from.failure != nil:
		return Facts{}, p.from.failure
	case errors.As(err, &syntax), errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		return Facts{}, errNotJSON
	case err == nil && (f.Kind != Kind || f.APIVersion == ""), f.APIVersion != "" && f.APIVersion != APIVersion:
		return Facts{}, fmt.Errorf("the report has type %.40q %.40q, but this plugin reads %s %s. Update the plugin", f.APIVersion, f.Kind, APIVersion, Kind)
	case err != nil:
		return Facts{}, err
	case f.At.IsZero(): // all ages would be wrong
		return Facts{}, errEdited
	default:
		return f, nil
	}
}

// parser reads facts value by value.
type parser struct {
	from    limited
	json    *json.Decoder
	facts   Facts
	members int
}

func (p *parser) document() error {
	if begin, err := p.json.Token(); err != nil {
		return err
	} else if begin != json.Delim('{') {
		return errNoFacts
	}
	for n := 0; p.json.More(); n++ {
		if n == maxFields {
			return errNoFacts
		}
		if err := p.field(); err != nil {
			return err
		}
	}
	if _, err := p.json.Token(); err != nil {
		return err
	}
	if _, err := p.json.Token(); !errors.Is(err, io.EOF) {
		return errNotJSON
	}
	return nil
}

func (p *parser) field() error {
	name, err := p.json.Token()
	if err != nil {
		return err
	}
	f := &p.facts
	fields := map[json.Token]any{
		"apiVersion": &f.APIVersion, "kind": &f.Kind, "at": &f.At, "freshnessUnknown": &f.FreshnessUnknown, "offline": &f.Offline,
		"version": &f.Version, "problems": &f.Problems, "controllerDown": &f.ControllerDown, "controllerCure": &f.ControllerCure,
	}
	switch to, known := fields[name]; {
	case known:
		return p.value(to)
	case name == "clusters":
		return p.clusters()
	default:
		return p.value(new(json.RawMessage))
	}
}

func (p *parser) clusters() error {
	if begin, err := p.json.Token(); err != nil || begin == nil {
		return err
	} else if begin != json.Delim('[') {
		return errNoFacts
	}
	for p.json.More() {
		var c model.Cluster
		if err := p.value(&c); err != nil {
			return err
		}
		if c.Key.Name == "" {
			return errEdited
		}
		if p.members += len(c.Members); p.members > maxMembers || len(p.facts.Clusters) == maxClusters {
			return errTooMany
		}
		p.facts.Clusters = append(p.facts.Clusters, c)
	}
	_, err := p.json.Token()
	return err
}

// value decodes the next value, and enforces maxValue and maxItems.
func (p *parser) value(to any) error {
	p.from.left = maxValue
	var raw json.RawMessage
	if err := p.json.Decode(&raw); err != nil {
		return err
	}
	if bytes.Count(raw, []byte(",")) > maxItems {
		return errTooMany
	}
	if err := json.Unmarshal(raw, to); err != nil {
		return fmt.Errorf("can't read the facts: %w", err)
	}
	return nil
}

// limited is a reader that returns an error after a number of bytes. io.LimitedReader would report a normal end of file instead.
type limited struct {
	io.Reader
	left     int64
	exceeded error
	// failure is the last error from Reader, other than io.EOF.
	failure error
}

func (l *limited) Read(p []byte) (int, error) {
	if l.left <= 0 {
		return 0, l.exceeded
	}
	n, err := l.Reader.Read(p[:min(int64(len(p)), l.left)])
	l.left -= int64(n)
	if err != nil && !errors.Is(err, io.EOF) {
		l.failure = err
	}
	return n, err
}
