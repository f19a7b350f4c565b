// Package core has the reconcilers that create, observe and delete EtcdMembers, and the helpers that the other reconcilers share with them.
// Both internal/controller and pkg/controller/members run it.
//
// Operators import pkg/controller/members because it is small. So this package must not link the code of tasks, internal/inspect/source or internal/health.
//
// pkg/controller offers the reconcilers' types under aliases. What only internal/controller needs of them is therefore a function, and not a method.
package core
