/// The properties that week 1 judges, each as a rule in a sentence: what a student reads beside the run that broke it.
enum RaftRuleBook {
  static let sentences: [String: String] = [
    // 1A
    "Election safety":
      "At most one leader can be elected in a term, because each node votes once per term and any "
      + "two majorities overlap.",
    "One vote per term":
      "A node votes for at most one candidate per term. It persists its term and vote before "
      + "replying, so that it cannot vote again after a restart.",
    "Leader without a majority":
      "A candidate becomes leader only after more than half of all members, counting itself, have "
      + "voted for it in its current term.",
    "Term never decreases":
      "A node's term never decreases, even across restarts, because terms are how nodes recognize "
      + "outdated leaders and messages.",
    "A healthy leader stays leader":
      "A follower that receives heartbeats does not start an election. The heartbeat interval must "
      + "be well below the shortest election timeout.",
    "An old leader steps down":
      "A node that sees a higher term in any request or reply adopts that term and becomes a "
      + "follower.",
    "Heartbeats": "An idle leader periodically sends empty AppendEntries requests (heartbeats), so that "
      + "followers do not start an election.",
    "Message budget":
      "The number of messages stays within the scenario's limit. Send periodic heartbeats, and "
      + "other messages only when a peer needs them.",
    "No progress: no leader":
      "A connected majority must elect a leader. Keep the election timer running, and pick a new "
      + "random timeout for each election to break split votes.",
    "No progress: no new leader":
      "When the leader crashes or is unreachable, a follower's election timer must fire, and the "
      + "follower must start an election in a new term.",
    "Status": "`status` must report the node's actual role, term, vote and indices, because the checkers "
      + "rely on it.",
    // 1B
    "Log matching":
      "If two logs have an entry with the same index and term, they are identical up to and "
      + "including it. A follower accepts AppendEntries only if the preceding entry matches.",
    "Leader append-only":
      "A leader never overwrites or deletes entries in its own log. It only appends new ones.",
    "Leader completeness":
      "Every committed entry is in the log of every later leader, because a node votes only for a "
      + "candidate whose log is at least as up to date as its own.",
    "State machine safety":
      "If a node has applied an entry at an index, no node ever applies a different entry at that "
      + "index.",
    "Commit needs a majority":
      "A leader commits an entry of its current term only when more than half of all members store "
      + "it, so that every later majority includes a copy.",
    "Committed entries are never lost":
      "A committed entry is never removed or replaced, whatever message arrives, because a state "
      + "machine may already have applied it.",
    "Commit index never decreases":
      "The commit index never decreases while a node is running, even if a delayed message carries "
      + "a lower one.",
    "Only committed entries are applied":
      "A node applies an entry only after it is committed, because a later leader may overwrite an "
      + "uncommitted entry.",
    "Entries are applied in order":
      "A node applies entries in index order, without gaps, and applies each index only once "
      + "between restarts.",
    "The snapshot is restored before applying":
      "Entries that a snapshot covers are no longer in the log. After a restart, a node restores "
      + "the snapshot instead of applying them again.",
    "Consecutive indices":
      "The log has no gaps: it has one entry for every index from its first to its last.",
    "Only proposed commands are applied":
      "Every command in the log must have been proposed by a client. A node never makes up a "
      + "command.",
    "A lagging follower catches up quickly":
      "A follower that is far behind catches up in few round trips. After each rejected "
      + "AppendEntries, skip a whole term or halve the remaining range.",
    "Payload budget":
      "The leader sends each command to each peer about once. Avoid resending entries that are "
      + "still in flight.",
    "No progress: no command is applied":
      "While a majority can communicate, commands proposed to the leader must be committed, and "
      + "every reachable node must apply them.",
    "No progress: a node does not catch up":
      "When a follower rejects AppendEntries, the leader must search backwards for the last entry "
      + "on which both logs match, and send all entries after it.",
    "No progress: proposals lost":
      "The leader must append every proposal as a separate entry, even when many arrive at the "
      + "same time.",
    "No progress: a disruptive node blocks commits":
      "A node that receives no messages may keep raising the term, but the other nodes must still "
      + "elect a leader and commit commands.",
    "No progress under load": "Every command proposed to a stable leader is applied by all nodes.",
    // 1D
    "The log is compacted":
      "When the log reaches its size limit, a node replaces the applied entries with a snapshot, "
      + "so that the log does not grow without bound.",
    "Snapshots are sent":
      "If a follower needs entries that the leader has already compacted, the leader sends its "
      + "snapshot instead (InstallSnapshot).",
    "A restarted node restores its snapshot":
      "After a restart, a node restores its snapshot and then continues with the entries that "
      + "follow it.",
    "A candidate follows the leader of its term":
      "A candidate becomes a follower when it receives any message from the leader of its own "
      + "term, including InstallSnapshot.",
    "Requests from older terms are rejected":
      "A node rejects every request from an older term, including InstallSnapshot. Such a request "
      + "must not make the current leader step down.",
    // 1E
    "Linearizability":
      "Every operation appears to take effect at one instant between its request and its reply, "
      + "and a read returns the latest write before that instant.",
    "Exactly once":
      "A retried operation must not be executed twice. Keep each session's last sequence number "
      + "and reply in the replicated state to detect duplicates.",
    "A retry gets the same reply":
      "Once an operation has completed, a retry must never return a different result, whichever "
      + "node receives it.",
    "A rejected request has no effect":
      "`.notLeader` guarantees that the request will never take effect. If a write was already "
      + "appended or forwarded, reply `.unknown` instead.",
    "The answer fits the request":
      "Reply to a get with `.value`, to a compare-and-set with `.swapped`, and to a put, append or "
      + "delete with `.done`.",
    "Applied entries are output":
      "Pass every output of your Raft on with `context.output`, because the checkers read them.",
    "Every proposal gets a reply":
      "A node that is not the leader replies `.notLeader` immediately, with the leader as a hint "
      + "if it knows one, so that the client can retry there.",
    "Every client gets a reply":
      "A running node must eventually reply to every client that is waiting for it. If it cannot "
      + "know the outcome, it replies `.unknown`.",
    "A leader without a majority steps down":
      "A leader that has not heard from a majority for two election timeouts steps down and "
      + "replies to its waiting clients, so that they can retry elsewhere.",
    "Latency": "An operation should take about one network round trip. Replicate it immediately instead of "
      + "waiting for the next heartbeat timer.",
    "Throughput":
      "The service must process operations from several clients concurrently, instead of finishing "
      + "one before it starts the next.",
    "No progress: clients get no replies":
      "Clients that retry must be served as soon as a majority of the nodes can communicate.",
    "No progress: an operation never completes":
      "Once the faults end, an operation that its client keeps retrying must eventually complete.",
    // 1F
    "No election without a successful pre-vote":
      "Before a node increments its term, it asks whether a majority would vote for it (pre-vote), "
      + "so that a node that cannot win does not disrupt the cluster.",
    "A leader does not start an election":
      "A leader never becomes a candidate directly: it steps down to follower first. It must "
      + "ignore pre-vote replies that arrive after it has won.",
    "Leadership transfer":
      "To transfer leadership, the leader brings the target's log up to date and then tells the "
      + "target to start an election immediately.",
    "No progress: leadership transfer is stuck":
      "If a leadership transfer does not complete within an election timeout, the leader aborts it "
      + "and accepts proposals again.",
    "One membership change at a time":
      "A leader starts a membership change only after the previous one is committed. Otherwise two "
      + "majorities might not overlap.",
    "A new leader commits before changing members":
      "A new leader changes the membership only after committing an entry of its own term. Until "
      + "then, an earlier leader's change that it has not seen could still be committed.",
    "A change adds or removes one member":
      "A membership change adds or removes exactly one member, so that the old and new majorities "
      + "overlap.",
    "Members are nodes of the cluster":
      "The member list is never empty, and every member is a node of this cluster.",
    "Membership matches the log":
      "A node always uses the latest membership change in its log, whether or not that entry is "
      + "committed.",
    "Status reports the members":
      "From stage 1F on, `status` must report the current members, because the checkers use them "
      + "to count majorities.",
    "A discarded membership change is rolled back":
      "When an uncommitted membership change is removed from a node's log, the node returns to the "
      + "previous membership.",
    "A snapshot includes the membership":
      "A snapshot stores the membership as of its last entry, because the entries that changed the "
      + "membership are compacted away.",
    "A removed leader steps down":
      "A leader that removes itself from the cluster stays leader until that change is committed, "
      + "and then steps down.",
    "No progress: membership does not change":
      "A membership change that the leader accepts must be committed as soon as a majority can "
      + "communicate.",
  ]
}
