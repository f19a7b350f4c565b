package report

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"
)

// names are the fields, in lower case, that name an object, a member, an address or an image. They are kept exactly, in objects and in facts.
var names = sets.New(strings.Fields(`
	name namespace uid generatename kind apiversion resourceversion nodename podname claimname volumename storageclassname serviceaccountname servicename
	secretname image imageid containerid hostip podip ip volumehandle driver holderidentity etcdname volumeclaimtemplate membernameprefix storageclass
	pod listedas address urls external owneruid claimuid id clusterid memberid leader peerurls clienturls endpoint node zone claim volume handle
	attributesclass currentattributesclass owner service casecret clientsecret loginsecret serversecret restoredby task
	missingpeerservice unmatchedpeerservice ownerkind
`)...)

// ourAnnotations matches the annotations that configure or describe members. Other annotations can contain anything, even a whole object.
var ourAnnotations = pattern(`^([\w.-]+\.)?(gardener\.cloud|etcdmember\.github\.io)/|^(pv|volume|volume\.beta)\.kubernetes\.io/|^kubernetes\.io/config\.`)

// KeepNames adds the names in a decoded document, and the member IDs in the document's messages, to the allow-list. Call KeepNames for all
// documents before calling Tree.
func (r *Redactor) KeepNames(document any) {
	walk("", document, func(field, s string) {
		if isName(field, s) {
			r.Keep(s)
		} else if strings.Contains(s, " ") {
			addIDs(r.kept, s)
		}
	})
}

// isName reports whether a field's value is a name. A value that contains credentials is not a name.
func isName(field, s string) bool {
	field = strings.ToLower(field)
	naming := (names.Has(field) && !strings.Contains(s, "://")) || addresses[field]
	return naming && nameLike().MatchString(s) && !strings.Contains(strings.Replace(s, "@sha256:", "", 1), "@")
}

// nameLike matches names, images, addresses and URLs without parameters.
var nameLike = pattern(`^[\w\[][\w.:/@+~\[\]-]{0,511}$`)

// addresses are the fields that can have URLs.
var addresses = map[string]bool{"urls": true, "external": true, "peerurls": true, "clienturls": true, "endpoint": true, "externallymanagedmemberaddresses": true, "addresses": true, "imageid": true, "containerid": true}

// walk calls do for each string, and passes the field name. The Value of a model.Fact is passed with the name of the fact.
func walk(field string, v any, do func(field, s string)) {
	switch v := v.(type) {
	case string:
		do(field, v)
	case []any:
		for _, item := range v {
			walk(field, item, do)
		}
	case map[string]any:
		secret := isSecret(field)
		for name, item := range v {
			switch {
			case opaque[name], secret && !references[name]:
			case name == "Value" && v["Source"] != nil:
				walk(field, item, do)
			default:
				walk(name, item, do)
			}
		}
	}
}

// opaque lists the fields that are not searched for names, because their values are removed entirely or have their own rules.
var opaque = map[string]bool{"managedFields": true, "data": true, "stringData": true, "binaryData": true, "env": true, "annotations": true, "labels": true, "Labels": true,
	"volumeAttributes": true, "options": true}

// Tree returns a redacted copy of a decoded document.
func (r *Redactor) Tree(document any) any { return r.tree("", document) }

func (r *Redactor) tree(field string, v any) any {
	switch v := v.(type) {
	case string:
		switch {
		case isName(field, v):
			return v
		case secretField().MatchString(field):
			return r.Mark(v)
		default:
			return r.Text(v)
		}
	case []any:
		if field == "command" || field == "args" {
			return r.Arguments(v)
		}
		all := make([]any, len(v))
		for i, item := range v {
			all[i] = r.tree(field, item)
		}
		return all
	case map[string]any:
		return r.fields(field, v)
	case bool, nil:
		return v
	default: // a number, which can be a password, too
		if secretField().MatchString(field) {
			return r.Mark(formatScalar(v))
		}
		return v
	}
}

func (r *Redactor) fields(field string, from map[string]any) map[string]any {
	all := make(map[string]any, len(from))
	secret := isSecret(field)
	for _, name := range slices.Sorted(maps.Keys(from)) {
		v := from[name]
		_, several := v.(map[string]any)
		switch {
		case name == "managedFields":
			continue
		case name == "Value" && from["Source"] != nil: // a fact
			all[name] = r.tree(field, v)
		case secret:
			all[r.Field(name)] = r.redactInsideSecret(name, v)
		case field == "labels", field == "Labels", field == "matchLabels", field == "annotations" && ourAnnotations().MatchString(name):
			all[r.Field(name)] = r.option(name, v)
		case field == "annotations", field == "data", field == "stringData", field == "binaryData":
			all[r.Field(name)] = r.remove(v)
		case field == "env" && name == "name":
			all[name] = r.each(v, r.Field)
		case field == "env" && name == "value" && !isSetting(from["name"]):
			all[name] = r.remove(v)
		case field == "env" && name == "value":
			all[name] = r.each(v, r.Text)
		case name == "value" && (isSecret(from["name"]) || isSecret(from["key"])): // for example an HTTP header
			all[name] = r.remove(v)
		case several && (name == "volumeAttributes" || name == "options"): // driver options, in which names do not refer to objects
			all[name] = r.options(v.(map[string]any))
		default:
			all[r.Field(name)] = r.tree(name, v)
		}
	}
	return all
}

// references are the fields that Kubernetes and etcd-druid use to refer to a Secret or a token, or to describe the mount.
var references = map[string]bool{
	"name": true, "namespace": true, "secretName": true, "key": true, "dataKey": true, "path": true, "mode": true, "defaultMode": true, "expirationSeconds": true,
}

// redactInsideSecret redacts a field inside an object whose name indicates a secret. Only references are kept.
func (r *Redactor) redactInsideSecret(field string, v any) any {
	switch v.(type) {
	case []any, map[string]any:
		return r.tree("secret", v)
	}
	if !references[field] || (field == "key" && digits().MatchString(formatScalar(v))) {
		return r.remove(v)
	}
	return r.tree(field, v)
}

// remove replaces all strings and numbers of a value.
func (r *Redactor) remove(v any) any {
	return r.scalars(v, func(v any) any {
		if _, flag := v.(bool); flag || v == nil {
			return v
		}
		return r.Mark(formatScalar(v))
	})
}

// options redacts a map with arbitrary keys and values.
func (r *Redactor) options(from map[string]any) map[string]any {
	all := make(map[string]any, len(from))
	for name, v := range from {
		all[r.Field(name)] = r.option(name, v)
	}
	return all
}

// option redacts a value with an arbitrary key. If the key indicates a secret, the value is removed, unless the value names a known object
// such as a Secret.
func (r *Redactor) option(name string, v any) any {
	if text, _ := v.(string); isSecret(name) && !(strings.HasSuffix(name, "-secret") && r.isKnownName(text)) {
		return r.remove(v)
	}
	return r.each(v, r.Text)
}

// isSecret reports whether name is a string that indicates a secret.
func isSecret(name any) bool {
	s, _ := name.(string)
	return secretField().MatchString(s)
}

// isSetting reports whether an environment variable configures etcd and does not hold a secret.
func isSetting(variable any) bool {
	name, _ := variable.(string)
	return strings.HasPrefix(name, "ETCD_") && !isSecret(name)
}

// each applies change to every string in a value.
func (r *Redactor) each(v any, change func(string) string) any {
	return r.scalars(v, func(v any) any {
		if s, ok := v.(string); ok {
			return change(s)
		}
		return v
	})
}

// scalars changes all parts of a value that are neither lists nor objects.
func (r *Redactor) scalars(v any, change func(any) any) any {
	switch v := v.(type) {
	case []any:
		all := make([]any, len(v))
		for i, item := range v {
			all[i] = r.scalars(item, change)
		}
		return all
	case map[string]any:
		all := make(map[string]any, len(v))
		for name, item := range v {
			all[r.Field(name)] = r.scalars(item, change)
		}
		return all
	default:
		return change(v)
	}
}

// Arguments returns a command line without secrets. The value of an option can be the next argument.
func (r *Redactor) Arguments(from []any) []any {
	all := make([]any, len(from))
	for i, v := range from {
		argument, _ := v.(string)
		name, password, login := strings.Cut(argument, ":")
		switch {
		case i > 0 && isSecretArgument(from[i-1], v):
			all[i] = r.remove(v)
		case login && i > 0 && (from[i-1] == "--user" || from[i-1] == "-u"):
			all[i] = r.Text(name) + ":" + r.Mark(password)
		default:
			all[i] = r.each(v, r.Text)
		}
	}
	return all
}

// isSecretArgument reports whether the preceding flag suggests that an argument is a secret.
func isSecretArgument(before, argument any) bool {
	option, _ := before.(string)
	if len(option) != 2 {
		return strings.HasPrefix(option, "-") && !strings.ContainsAny(option, "= ") && isSecret(option)
	}
	at := short().FindStringIndex(option + " " + formatScalar(argument))
	return at != nil && at[0] == 0
}

// formatScalar formats a value as text. Numbers are formatted without an exponent.
func formatScalar(v any) string {
	if f, ok := v.(float64); ok {
		return strconv.FormatFloat(f, 'f', -1, 64)
	}
	return fmt.Sprint(v)
}
