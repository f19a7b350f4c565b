package etcd

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strconv"
	"strings"
)

// Names of alarms, as etcd spells them. With any of them, the cluster still serves reads.
const (
	// AlarmNoSpace: the database has reached its quota. The cluster then accepts no new data, but deletions.
	AlarmNoSpace = "NOSPACE"
	// AlarmCorrupt: the data of the member differs from the others'. The cluster then accepts no writes at all, deletions included. What a read returns
	// depends on the member that answers it.
	AlarmCorrupt = "CORRUPT"
)

// Alarm is an alarm that is raised in the cluster.
type Alarm struct {
	// Member is the member that the alarm is about. 0: it may be any (a CORRUPT without a majority of equal hashes).
	Member ID
	// Type is its name, for example NOSPACE.
	Type string
}

// alarmFields matches the text form of etcd's protobuf AlarmMember. Order and spacing of its fields vary between versions and, since the Go protobuf
// API v2, between builds. A zero member ID is omitted.
var alarmFields = regexp.MustCompile(`\b(memberID|alarm):\s*([A-Za-z0-9_]+)`)

// parseStatusErrors splits a member's Status.Errors into alarms, for example "memberID:123 alarm:NOSPACE ", and others, such as "etcdserver: no leader".
// A member reports the alarms of all members.
func parseStatusErrors(reported []string) (alarms []Alarm, others []string) {
	for _, text := range reported {
		alarm, ok := parseAlarm(text)
		if ok {
			alarms = append(alarms, alarm)
		} else if text = strings.TrimSpace(text); text != "" {
			others = append(others, text)
		}
	}
	return alarms, others
}

func parseAlarm(text string) (Alarm, bool) {
	var alarm Alarm
	for _, field := range alarmFields.FindAllStringSubmatch(text, -1) {
		switch field[1] {
		case "memberID":
			// Always decimal in the text form, however few its digits.
			id, err := strconv.ParseUint(field[2], 10, 64)
			if err != nil {
				return Alarm{}, false
			}
			alarm.Member = ID(id)
		case "alarm":
			alarm.Type = field[2]
		}
	}
	return alarm, alarm.Type != ""
}

// OwnAlarms has the names of the alarms that are about the member or name no member, without duplicates.
func OwnAlarms(alarms []Alarm, member ID) []string {
	var own []string
	seen := map[string]bool{}
	for _, alarm := range alarms {
		if (alarm.Member == member || alarm.Member == 0) && !seen[alarm.Type] {
			seen[alarm.Type] = true
			own = append(own, alarm.Type)
		}
	}
	return own
}

// HealthAlarm reads one alarm of the cluster from the member's /health, which needs no user. Empty: it names none, as always before etcd 3.5.
func (c *Client) HealthAlarm(ctx context.Context) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	var health struct{ Reason string }
	url := strings.TrimSuffix(c.endpoint, "/") + "/health?serializable=true"
	decode := func(body io.Reader) error { return json.NewDecoder(body).Decode(&health) }
	if err := c.get(ctx, url, decode, http.StatusServiceUnavailable); err != nil {
		return "", fmt.Errorf("reading %s: %w", url, err)
	}
	if alarm, raised := strings.CutPrefix(health.Reason, "ALARM "); raised {
		return alarm, nil
	}
	return "", nil
}
