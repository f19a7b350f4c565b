// Package memberpods evicts, deletes and creates the pods of members, and analyzes their preStop hooks.
package memberpods
