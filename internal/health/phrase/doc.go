// Package phrase formats the durations, sizes and names that appear in findings and advice. It also caches the regular expressions that match messages.
package phrase
