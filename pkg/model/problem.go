package model

import (
	"encoding/json"
	"errors"
)

// problemJSON is the format in which files store a Problem.
type problemJSON struct{ Subject, Err string }

// MarshalJSON writes the text of the error.
func (p Problem) MarshalJSON() ([]byte, error) {
	text := ""
	if p.Err != nil {
		text = p.Err.Error()
	}
	return json.Marshal(problemJSON{p.Subject, text})
}

// UnmarshalJSON reads what MarshalJSON has written.
func (p *Problem) UnmarshalJSON(raw []byte) error {
	var from problemJSON
	if err := json.Unmarshal(raw, &from); err != nil {
		return err
	}
	p.Subject, p.Err = from.Subject, errors.New(from.Err)
	return nil
}
