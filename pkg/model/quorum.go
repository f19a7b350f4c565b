package model

// Quorum returns how many voters must be healthy for etcd to serve, which is more than half. Learners do not count as voters.
func Quorum(voters int) int { return voters/2 + 1 }
