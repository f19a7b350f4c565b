package main

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/model/rulefmt"
	"github.com/prometheus/prometheus/promql"
	"github.com/prometheus/prometheus/promql/parser"
	"github.com/prometheus/prometheus/storage"
	"github.com/prometheus/prometheus/template"
)

// evaluation evaluates rules on the series of a test, which begins at time 0.
type evaluation struct {
	engine *promql.Engine
	data   storage.Queryable
	every  time.Duration
}

// state is that of an alert between two evaluations.
type state struct {
	alert
	since time.Time
	fires bool
	// gone is when its expression was first without a result while it fired.
	gone time.Time
}

// everFiring returns the rules that fire at any time until the end, with the time at which each first fires.
func (e evaluation) everFiring(ctx context.Context, rules map[string]rulefmt.Rule, end time.Duration) (map[string]time.Duration, error) {
	fired := map[string]time.Duration{}
	for name, rule := range rules {
		_, first, err := e.firing(ctx, rule, end)
		if err != nil {
			return nil, err
		}
		if first != nil {
			fired[name] = *first
		}
	}
	return fired, nil
}

// firing returns the alerts of a rule that fire after some time. first is when any alert first fired, or nil if none did.
func (e evaluation) firing(ctx context.Context, r rulefmt.Rule, until time.Duration) (firing []alert, first *time.Duration, err error) {
	active := map[string]*state{}
	start := time.Unix(0, 0).UTC()
	for now := start; now.Sub(start) <= until; now = now.Add(e.every) {
		found, err := e.query(ctx, r.Expr, now)
		if err != nil {
			return nil, nil, fmt.Errorf("%s: %w", r.Alert, err)
		}
		seen := map[string]bool{}
		for _, sample := range found {
			key := sample.Metric.String()
			seen[key] = true
			if active[key] == nil {
				active[key] = &state{since: now}
			}
			s := active[key]
			s.gone = time.Time{}
			s.fires = now.Sub(s.since) >= time.Duration(r.For)
			if s.alert, err = e.describe(ctx, r, sample, now); err != nil {
				return nil, nil, err
			}
			if s.fires && first == nil {
				first = new(now.Sub(start))
			}
		}
		for key, s := range active {
			if seen[key] {
				continue
			}
			if s.gone.IsZero() {
				s.gone = now
			}
			if !s.fires || now.Sub(s.gone) >= time.Duration(r.KeepFiringFor) {
				delete(active, key)
			}
		}
	}
	for _, key := range slices.Sorted(maps.Keys(active)) {
		if active[key].fires {
			firing = append(firing, active[key].alert)
		}
	}
	return firing, first, nil
}

func (e evaluation) query(ctx context.Context, expr string, at time.Time) (promql.Vector, error) {
	q, err := e.engine.NewInstantQuery(ctx, e.data, nil, expr, at)
	if err != nil {
		return nil, err
	}
	defer q.Close()
	found, err := q.Exec(ctx).Vector()
	return slices.Clone(found), err
}

// describe fills in the labels and annotations of an alert.
func (e evaluation) describe(ctx context.Context, r rulefmt.Rule, sample promql.Sample, now time.Time) (alert, error) {
	of := sample.Metric.Map()
	delete(of, labels.MetricName)
	data := template.AlertTemplateData(of, nil, "", sample)
	fill := func(texts map[string]string, into map[string]string) error {
		for name, text := range texts {
			filled, err := template.NewTemplateExpander(ctx, "{{$labels := .Labels}}{{$value := .Value}}"+text, r.Alert, data, model.TimeFromUnixNano(now.UnixNano()), e.query, nil, nil).Expand()
			if err != nil {
				return fmt.Errorf("%s: %s: %w", r.Alert, name, err)
			}
			into[name] = filled
		}
		return nil
	}
	a := alert{Labels: maps.Clone(of), Annotations: map[string]string{}}
	if err := fill(r.Labels, a.Labels); err != nil {
		return a, err
	}
	return a, fill(r.Annotations, a.Annotations)
}

func same(a, b []alert) bool {
	return slices.EqualFunc(a, b, func(a, b alert) bool {
		return maps.Equal(a.Labels, b.Labels) && maps.Equal(a.Annotations, b.Annotations)
	})
}

// load makes the input series of a test.
func load(language parser.Parser, t test) (storage.Queryable, error) {
	var all []storage.Series
	for _, s := range t.Series {
		of, values, err := language.ParseSeriesDesc(s.Series + " " + s.Values)
		if err != nil {
			return nil, err
		}
		one := promql.Series{Metric: of}
		for i, v := range values {
			if !v.Omitted {
				one.Floats = append(one.Floats, promql.FPoint{T: time.Duration(t.Interval).Milliseconds() * int64(i), F: v.Value})
			}
		}
		all = append(all, promql.NewStorageSeries(one))
	}
	return &storage.MockQueryable{MockQuerier: &storage.MockQuerier{SelectMockFunction: func(_ bool, _ *storage.SelectHints, matchers ...*labels.Matcher) storage.SeriesSet {
		return &seriesSet{SeriesSet: storage.EmptySeriesSet(), left: slices.DeleteFunc(slices.Clone(all), func(s storage.Series) bool {
			return slices.ContainsFunc(matchers, func(m *labels.Matcher) bool { return !m.Matches(s.Labels().Get(m.Name)) })
		})}
	}}}, nil
}

// seriesSet are the series that a query has selected.
type seriesSet struct {
	storage.SeriesSet
	at   storage.Series
	left []storage.Series
}

// Next is part of storage.SeriesSet.
func (s *seriesSet) Next() bool {
	if len(s.left) == 0 {
		return false
	}
	s.at, s.left = s.left[0], s.left[1:]
	return true
}

// At is part of storage.SeriesSet.
func (s *seriesSet) At() storage.Series { return s.at }
