package printer

import "github.com/etcdmember/kubectl-etcdmember/internal/screen"

// paint colours a verdict, a member's health, or the role of the leader.
func paint(word string) string {
	switch word {
	case "Healthy":
		return screen.Green.Paint(word)
	case "Degraded", "Unknown", "Syncing":
		return screen.Yellow.Paint(word)
	case "Unhealthy", "Missing":
		return screen.Red.Paint(word)
	case leaderMark:
		return screen.Bold.Paint(word)
	default:
		return word
	}
}
