// Package paxos has the nodes of Paxos, for one decree and for a log. Add files as you like.
package paxos
