package podspec

import (
	"maps"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"
)

func (s *shell) statements(all []*syntax.Stmt) {
	for _, st := range all {
		s.statement(st)
	}
}

func (s *shell) statement(st *syntax.Stmt) {
	if s.steps++; s.ended || s.steps > maxSteps {
		return
	}
	if st.Background {
		outer := s.inBackground
		s.hasBackgroundJob, s.inBackground = true, true
		s.branches([]*syntax.Stmt{{Cmd: st.Cmd}}, nil)
		s.inBackground = outer
		return
	}
	switch c := st.Cmd.(type) {
	case *syntax.CallExpr:
		s.call(c, st.Redirs)
	case *syntax.DeclClause:
		s.declare(c)
	case *syntax.FuncDecl:
		if c.Name != nil {
			s.functions[c.Name.Value] = c.Body
		}
	case *syntax.Block:
		s.statements(c.Stmts)
	case *syntax.BinaryCmd:
		s.binary(c)
	case *syntax.IfClause:
		var all [][]*syntax.Stmt
		for ; c != nil && len(c.Cond) > 0; c = c.Else {
			s.branches(c.Cond, nil)
			all = append(all, c.Then)
		}
		if all = append(all, nil); c != nil {
			all[len(all)-1] = c.Then
		}
		s.branches(all...)
	case *syntax.CaseClause:
		all := [][]*syntax.Stmt{nil}
		for _, item := range c.Items {
			all = append(all, item.Stmts)
		}
		s.branches(all...)
	case *syntax.WhileClause:
		s.branches(slices.Concat(c.Cond, c.Do), nil)
	case *syntax.ForClause:
		if loop, ok := c.Loop.(*syntax.WordIter); ok {
			s.vars[loop.Name.Value] = unknown
		}
		s.branches(c.Do, nil)
	case *syntax.Subshell:
		s.branches(c.Stmts, nil)
	}
}

func (s *shell) call(c *syntax.CallExpr, redirects []*syntax.Redirect) {
	words := s.fields(c.Args)
	s.noteWritten(words, redirects)
	s.assign(c.Assigns)
	for _, a := range c.Assigns {
		s.exported[a.Name.Value] = s.exported[a.Name.Value] || len(words) > 0
	}
	s.run(words)
	for _, a := range c.Assigns {
		if len(words) > 0 { // they were only for that command
			s.vars[a.Name.Value] = unknown
		}
	}
}

// declare interprets export, local and similar commands. A function's local variables are unknown after the function returns.
func (s *shell) declare(c *syntax.DeclClause) {
	s.assign(c.Args)
	for _, a := range c.Args {
		switch {
		case a.Name == nil:
			s.unread = true // such as export $(cat FILE)
		case c.Variant.Value == "export":
			s.exported[a.Name.Value] = true
		case c.Variant.Value == "local":
			s.locals = append(s.locals, a.Name.Value)
		}
	}
}

func (s *shell) callFunction(body *syntax.Stmt, args []string) {
	outer, returns := s.locals, s.returns
	s.returns = false
	s.locals, s.vars["@"] = []string{"@"}, bounded(strings.Join(args, " "))
	s.statement(body)
	s.forget(s.locals)
	s.ended = s.ended && !s.returns
	s.locals, s.returns = outer, returns
}

func (s *shell) forget(names []string) {
	for _, name := range names {
		s.vars[name] = unknown
	}
}

func (s *shell) binary(c *syntax.BinaryCmd) {
	if c.Op == syntax.Pipe || c.Op == syntax.PipeAll {
		s.branches([]*syntax.Stmt{c.X}, []*syntax.Stmt{c.Y}, nil)
		return
	}
	s.statement(c.X)
	if call, ok := c.X.Cmd.(*syntax.CallExpr); ok && c.Op == syntax.AndStmt && (len(call.Args) == 0 || call.Args[0].Lit() == "cd") {
		s.statement(c.Y) // An assignment or cd is not a condition.
	} else {
		s.branches([]*syntax.Stmt{c.Y}, nil)
	}
}

// branches follows each of several alternatives. Afterwards, a variable is known only if it has the same value in all branches that have
// not left the shell.
func (s *shell) branches(all ...[]*syntax.Stmt) {
	if s.ended {
		return
	}
	before, after := s.vars, variables(nil)
	for _, branch := range all {
		s.vars, s.ended = maps.Clone(before), false
		if s.statements(branch); s.ended {
			continue
		}
		if after == nil {
			after = s.vars
		}
		for _, name := range slices.AppendSeq(slices.Collect(maps.Keys(after)), maps.Keys(s.vars)) {
			if after[name] != s.vars[name] {
				after[name] = mergeValues(after[name], s.vars[name])
			}
		}
	}
	if s.ended = after == nil; !s.ended {
		s.vars = after
	}
}

func (s *shell) assign(all []*syntax.Assign) {
	for _, a := range all {
		switch {
		case a.Name == nil, a.Naked:
		case a.Index != nil:
			s.vars[a.Name.Value] = unknown
		case a.Append:
			s.vars[a.Name.Value] = bounded(s.vars[a.Name.Value] + s.assigned(a))
		default:
			s.vars[a.Name.Value] = s.assigned(a)
		}
	}
}

// assigned is the value of an assignment. The elements of an array each begin with a space.
func (s *shell) assigned(a *syntax.Assign) string {
	if a.Array == nil {
		return s.word(a.Value)
	}
	var all []string
	for _, e := range a.Array.Elems {
		all = append(all, s.word(e.Value))
	}
	return bounded(" " + strings.Join(all, " "))
}

// noteWritten keeps the text of "cat >FILE <<END". Any other file that a command writes to is unknown from then on.
func (s *shell) noteWritten(words []string, redirects []*syntax.Redirect) {
	text := unknown
	for _, r := range redirects {
		if r.Hdoc != nil && slices.Equal(words, []string{"cat"}) {
			text = s.word(r.Hdoc)
		}
	}
	for _, r := range redirects {
		file := absolute(s.vars[workingDir], s.word(r.Word))
		old, exists := s.written[file]
		switch {
		case r.Op == syntax.RdrOut && !exists:
			s.written[file] = text
		case r.Op == syntax.RdrOut && old != text, r.Op == syntax.AppOut:
			s.written[file] = unknown
		}
	}
}
