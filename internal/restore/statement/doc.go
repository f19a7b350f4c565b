// Package statement tells the user what a restore will do, and what a restore has done.
//
// The statement names the source, the number of voters and the loss. The task records the statement in its status, and the user confirms the
// statement before any member stops. Many functions return a part of a longer message. Such a part starts with its own separator, and is empty if
// there is nothing to say.
package statement
