package suggest

import (
	"slices"
	"strings"
)

// Phrases returns one phrase for each meaning.
func Phrases() (phrases []string) {
	for _, m := range meanings {
		var words []string
		for alternatives := range strings.FieldsSeq(strings.Split(m.phrases, ",")[0]) {
			words = append(words, strings.Split(alternatives, "|")[0])
		}
		phrases = append(phrases, strings.Join(words, " "))
	}
	return phrases
}

// Flags returns the flags of the plugin that this package names.
func Flags() []string {
	flags := slices.Clone(consentFlags)
	for _, meant := range flagMeanings {
		flags = append(flags, meant...)
	}
	for _, required := range requiredFlags {
		flags = append(flags, required.oneOf...)
	}
	return flags
}
