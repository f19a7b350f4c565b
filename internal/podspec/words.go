package podspec

import (
	"slices"
	"strings"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"
)

// fields returns the words of a command. They are split at all spaces, because flags are often collected in one variable.
func (s *shell) fields(words []*syntax.Word) []string {
	var all []string
	for _, w := range words {
		if _, quoted := w.Parts[0].(*syntax.SglQuoted); quoted || (len(all) > 0 && all[len(all)-1] == "-c") {
			all = append(all, s.word(w))
		} else {
			all = append(all, strings.Fields(s.word(w))...)
		}
	}
	return all
}

func (s *shell) word(w *syntax.Word) string {
	if w == nil {
		return ""
	}
	return s.parts(w.Parts)
}

func (s *shell) parts(all []syntax.WordPart) (text string) {
	for _, part := range all {
		switch part := part.(type) {
		case *syntax.Lit:
			text += part.Value
		case *syntax.SglQuoted:
			text += part.Value
		case *syntax.DblQuoted:
			text += s.parts(part.Parts)
		case *syntax.ParamExp:
			text += s.parameter(part)
		case *syntax.CmdSubst:
			text += s.output(part)
		default:
			text += unknown
		}
		text = bounded(text)
	}
	return text
}

func bounded(text string) string {
	if len(text) > maxText {
		return unknown
	}
	return text
}

// parameter is the value of ${…}. A variable that the pod does not set may come from the image, unless the script has a default for it.
func (s *shell) parameter(p *syntax.ParamExp) string {
	transformed := p.Excl || p.Length || p.Slice != nil || p.Repl != nil
	if p.Param == nil || transformed {
		return unknown
	}
	if index, ok := p.Index.(*syntax.Word); p.Index != nil && (!ok || index.Lit() != "@") {
		return unknown
	}
	value, set := s.vars[p.Param.Value]
	if p.Exp == nil {
		if !set {
			return unknown
		}
		return value
	}
	switch p.Exp.Op {
	case syntax.DefaultUnset, syntax.DefaultUnsetOrNull, syntax.AssignUnset, syntax.AssignUnsetOrNull:
		if value == "" {
			value = s.word(p.Exp.Word)
		}
		if p.Exp.Op == syntax.AssignUnset || p.Exp.Op == syntax.AssignUnsetOrNull {
			s.vars[p.Param.Value] = value
		}
		return value
	case syntax.RemSmallPrefix, syntax.RemLargePrefix, syntax.RemSmallSuffix, syntax.RemLargeSuffix:
		pattern := s.word(p.Exp.Word)
		if !set || isUnknown(value+pattern) {
			return unknown
		}
		plain := *p
		plain.Exp = &syntax.Expansion{Op: p.Exp.Op, Word: &syntax.Word{Parts: []syntax.WordPart{&syntax.Lit{Value: pattern}}}}
		config := &expand.Config{Env: expand.ListEnviron(p.Param.Value + "=" + value)}
		if text, err := expand.Literal(config, &syntax.Word{Parts: []syntax.WordPart{&plain}}); err == nil {
			return text
		}
	default:
	}
	return unknown
}

// output returns the output of a command substitution. Only the output of hostname is known.
func (s *shell) output(c *syntax.CmdSubst) string {
	if len(c.Stmts) == 1 {
		if call, ok := c.Stmts[0].Cmd.(*syntax.CallExpr); ok {
			if slices.Contains([]string{"hostname", "hostname -s"}, strings.Join(s.fields(call.Args), " ")) {
				return s.pod.hostname()
			}
		}
	}
	return unknown
}
