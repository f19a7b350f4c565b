package datadir

import "slices"

// Term is a range of committed entries that one leader has written. Its earlier entries may be purged.
type Term struct{ Term, First, Last uint64 }

// committedTerms returns the terms of the entries that are certainly committed, oldest first.
func (s *walScan) committedTerms() []Term {
	var terms []Term
	for _, r := range s.runs {
		terms = upTo(terms, r.from-1) // another leader has replaced the rest
		if n := len(terms); n > 0 && terms[n-1].Term == r.term {
			terms[n-1].Last = r.to
		} else {
			terms = append(terms, Term{r.term, r.from, r.to})
		}
	}
	for _, w := range s.valid() {
		own := slices.ContainsFunc(terms, func(t Term) bool { return t.Term == w.term && t.First <= w.index && w.index <= t.Last })
		if !own { // a leader's snapshot replaces uncommitted entries, and leaves them in the file
			terms = slices.DeleteFunc(terms, func(t Term) bool { return t.First <= w.index })
		}
	}
	return upTo(terms, s.state.GetCommit())
}

// upTo cuts off the entries after an index.
func upTo(terms []Term, index uint64) []Term {
	for len(terms) > 0 && terms[len(terms)-1].First > index {
		terms = terms[:len(terms)-1]
	}
	if n := len(terms); n > 0 {
		terms[n-1].Last = min(terms[n-1].Last, index)
	}
	return terms
}
