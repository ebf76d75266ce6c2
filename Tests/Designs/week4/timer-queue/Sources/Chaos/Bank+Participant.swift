import LabKit

extension Bank {
  /// The participant's durable state.
  struct Vault: Hashable, Codable {
    var accounts: [AccountID: Account] = [:]
    var locks: [AccountID: TransactionID] = [:]
  }

  struct Waiter: Hashable {
    let id: TransactionID
    let accounts: [AccountID]
  }

  mutating func lock(_ waiter: Waiter, _ context: inout Context<Self>) {
    if vault.locks.values.contains(waiter.id) { return vote(for: waiter) }
    if !waiters.contains(waiter) { waiters.append(waiter) }
    if grantLocks() { context.persist(vault, under: "vault") }
  }

  /// Applies a transaction's changes and passes its locks on, in one write.
  mutating func release(
    _ id: TransactionID, applying changes: [AccountID: Account], _ context: inout Context<Self>
  ) {
    guard vault.locks.values.contains(id) else { return }
    vault.accounts.merge(changes) { old, new in new.version > old.version ? new : old }
    vault.locks = vault.locks.filter { $0.value != id }
    _ = grantLocks()
    context.persist(vault, under: "vault")
  }

  /// Grants locks in order of arrival. True if it granted any.
  private mutating func grantLocks() -> Bool {
    var taken = Set(vault.locks.keys)
    let queue = waiters
    waiters = []
    for waiter in queue {
      if taken.isDisjoint(with: waiter.accounts) {
        for account in waiter.accounts { vault.locks[account] = waiter.id }
        vote(for: waiter)
      } else {
        waiters.append(waiter)
      }
      taken.formUnion(waiter.accounts)
    }
    return waiters.count < queue.count
  }

  mutating func vote(for waiter: Waiter) {
    let accounts = waiter.accounts.map { ($0, vault.accounts[$0] ?? Account()) }
    enqueue(.vote(Dictionary(uniqueKeysWithValues: accounts), waiter.id), to: waiter.id.coordinator)
  }
}
