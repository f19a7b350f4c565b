package etcd

import (
	"fmt"
	"strconv"
	"strings"
)

// ID identifies a member or a cluster. etcd uses 0 for "none", so 0 is never a valid ID.
type ID uint64

// String formats the ID as etcdctl does, in lower-case hexadecimal without padding, for example 8e9e05c52164694d.
func (id ID) String() string { return FormatID(uint64(id)) }

// MarshalText encodes IDs as strings in JSON and YAML, because JSON readers lose the last digits of a 64-bit number.
func (id ID) MarshalText() ([]byte, error) { return []byte(id.String()), nil }

// UnmarshalText accepts the same formats as ParseID.
func (id *ID) UnmarshalText(text []byte) error {
	parsed, err := ParseID(string(text))
	if err != nil {
		return err
	}
	*id = parsed
	return nil
}

// FormatID formats an ID as etcdctl does, in lower-case hexadecimal without padding.
func FormatID(id uint64) string { return strconv.FormatUint(id, 16) }

// maxHexDigits is the length of the longest 64-bit number in hexadecimal. Longer strings of digits are decimal, as in etcd's JSON and in logs of version 3.4.
const maxHexDigits = 16

// ParseID parses a hexadecimal ID, with or without 0x, padding or capitals. A number with 17 or more digits is parsed as decimal.
func ParseID(s string) (ID, error) {
	trimmed := strings.TrimSpace(s)
	hex, prefixed := strings.CutPrefix(strings.ToLower(trimmed), "0x")
	base := 16
	if !prefixed && len(hex) > maxHexDigits && strings.Trim(hex, "0123456789") == "" {
		base = 10
	}
	if strings.HasPrefix(hex, "+") || strings.HasPrefix(hex, "_") {
		return 0, fmt.Errorf("reading etcd ID %q: want a hexadecimal number of at most %d digits", s, maxHexDigits)
	}
	id, err := strconv.ParseUint(hex, base, 64)
	if err != nil {
		return 0, fmt.Errorf("reading etcd ID %q: want a hexadecimal number of at most %d digits: %w", s, maxHexDigits, err)
	}
	return ID(id), nil
}
