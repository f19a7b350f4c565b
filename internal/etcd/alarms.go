package etcd

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// These are the names of etcd's alarms. A cluster with an alarm still serves reads.
const (
	// AlarmNoSpace means that the database has reached its quota. The cluster then accepts deletions, but no new data.
	AlarmNoSpace = "NOSPACE"
	// AlarmCorrupt means that a member's data differs from the other members' data. The cluster then accepts neither writes nor deletions.
	// The result of a read depends on the member that serves the read.
	AlarmCorrupt = "CORRUPT"
)

// Alarm is an alarm that is raised in the cluster.
type Alarm struct {
	// Member is the affected member. It is 0 for a CORRUPT alarm without a majority of equal hashes, which may concern any member.
	Member ID
	// Type is the alarm's name, for example NOSPACE.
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
			// The ID is always decimal here, even if it is short.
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

// OwnAlarms returns the names of the alarms that concern the member or name no member, without duplicates.
func OwnAlarms(alarms []Alarm, member ID) []string {
	var own []string
	for _, alarm := range alarms {
		if (alarm.Member == member || alarm.Member == 0) && !slices.Contains(own, alarm.Type) {
			own = append(own, alarm.Type)
		}
	}
	return own
}
