import Checkers

/// Whether accounts that are kept as events are what their commands make of them, and what is told of them is what their
/// events come to (Vernon, "Implementing Domain-Driven Design", 2013, appendix A; Young, "CQRS Documents", 2010).
public struct AccountRules: Sendable {
  /// What somebody has asked for.
  public struct Command: Sendable {
    public var id: String
    public var account: String
    /// By how many cents the balance is to change: below 0 for a withdrawal.
    public var cents: Int

    public init(id: String, account: String, cents: Int) {
      self.id = id
      self.account = account
      self.cents = cents
    }
  }

  private struct Entry {
    var command: String?
    var cents: Int
    /// After it.
    var balance: Int
    var needsLetter: Bool
    var time: Int
  }

  /// A withdrawal of so many cents or more is told by letter.
  private let leastLetterCents: Int
  private var commands: [String: Command] = [:]
  /// The events of each account, by version.
  private var accounts: [String: [Entry]] = [:]
  /// The versions that commands gave their accounts.
  private var done: [String: Int] = [:]
  /// What all accounts hold together after each position.
  private var totals = [0]
  /// When each position was written.
  private var times = [Int.min]
  private var letters: Set<Place> = []

  private struct Place: Hashable {
    let account: String
    let version: Int
  }

  public init(leastLetterCents: Int) { self.leastLetterCents = leastLetterCents }

  // MARK: What is so

  /// How many events there are.
  public var position: Int { totals.count - 1 }
  public func version(of account: String) -> Int { accounts[account]?.count ?? 0 }
  public func balance(of account: String) -> Int { accounts[account]?.last?.balance ?? 0 }
  /// How many events there were at a time, in the unit of `noteAppended`.
  public func position(at time: Int) -> Int { (times.lastIndex { $0 <= time }) ?? 0 }
  /// How many events of an account there were at a time.
  public func version(of account: String, at time: Int) -> Int {
    ((accounts[account] ?? []).lastIndex { $0.time <= time } ?? -1) + 1
  }

  // MARK: As it happens

  /// Somebody asks for this, now or before.
  public mutating func expect(_ command: Command) { commands[command.id] = command }

  /// There is an event from before there were commands.
  public mutating func noteOld(account: String, cents: Int, time: Int) {
    add(
      Entry(cents: cents, balance: balance(of: account) + cents, needsLetter: false, time: time), to: account)
  }

  /// An event was written.
  ///
  /// - Parameter cents: by how many the balance changes; nil if the event is none that a reader knows.
  public mutating func noteAppended(_ id: String, account: String, cents: Int?, time: Int) throws(Violation) {
    let place = "\(account)/\(version(of: account) + 1)"
    guard let command = commands[id], command.account == account, let cents, command.cents == cents else {
      throw violation(
        "Every event matches a command",
        commands[id].map {
          "Event \(place) was appended for command \(words($0)), but it does not match that command."
        }
          ?? "Event \(place) was appended for command \"\(id)\", which no client sent.")
    }
    if let version = done[id] {
      throw violation(
        "A command is applied at most once",
        "Event \(place) was appended for command \(words(command)), which had already produced event "
          + "\(account)/\(version).")
    }
    let balance = balance(of: account)
    guard balance + cents >= 0 else {
      throw violation(
        "No balance is negative",
        "Event \(place) was appended for command \(words(command)), but \(account) holds only "
          + "\(balance) cents.")
    }
    done[id] = version(of: account) + 1
    add(
      Entry(
        command: id, cents: cents, balance: balance + cents, needsLetter: cents <= -leastLetterCents,
        time: time), to: account)
  }

  private mutating func add(_ entry: Entry, to account: String) {
    accounts[account, default: []].append(entry)
    totals.append(totals[totals.count - 1] + entry.cents)
    times.append(entry.time)
  }

  /// A letter goes out.
  public mutating func noteLetter(account: String, version: Int) throws(Violation) {
    guard let events = accounts[account], events.indices.contains(version &- 1),
      events[version - 1].needsLetter
    else {
      throw violation(
        "Letters only for large withdrawals",
        "A letter was mailed for \(account)/\(version). "
          + (version > self.version(of: account) || version < 1
            ? "There is no such event."
            : accounts[account]?[version - 1].command == nil
              ? "That event has schema 1, so its letter was already mailed when it was written."
              : "That event changes the balance by \(accounts[account]?[version - 1].cents ?? 0) cents."),
        section: Self.replay)
    }
    guard letters.insert(Place(account: account, version: version)).inserted else {
      throw violation(
        "One letter per withdrawal",
        "A second letter for \(account)/\(version) was mailed, under a different letter id.",
        section: Self.replay)
    }
  }

  // MARK: What is told

  /// A command was answered: done.
  public func checkDone(_ id: String, version: Int) -> Verdict {
    guard done[id] != version else { return .holds }
    return .violated(
      violation(
        "Acknowledged commands are in the store",
        "Command \(commands[id].map(words) ?? id) was acknowledged as done at version \(version). "
          + (done[id].map { "In the store, its event has version \($0)." }
            ?? "The store has no event for this command.")))
  }

  /// A command was answered: there is not enough. Since it was asked for, the account has had at least this version.
  public func checkInsufficient(_ id: String, sinceVersion version: Int) -> Verdict {
    guard let command = commands[id] else { return .holds }
    let events = accounts[command.account] ?? []
    if let doneAt = done[id], doneAt <= version {
      return .violated(
        violation(
          "A retry of an applied command succeeds",
          "Command \(words(command)) is already in the store as event \(command.account)/\(doneAt), "
            + "but a retry of it was refused."))
    }
    let least = (version...max(version, events.count)).map { $0 == 0 ? 0 : events[$0 - 1].balance }.min() ?? 0
    guard least + command.cents >= 0 else { return .holds }
    return .violated(
      violation(
        "A covered withdrawal is not refused",
        "Command \(words(command)) was refused, although \(command.account) has held at least "
          + "\(least) cents ever since the command was sent."
      ))
  }

  /// A query for an account was answered.
  ///
  /// - Parameters:
  ///   - wanted: the version that was asked for at least.
  ///   - known: the version that the same node had told, in the same life, before it was asked.
  public func checkBalance(
    _ account: String, cents: Int, version: Int, wanted: Int, known: Int
  ) -> Verdict {
    let events = accounts[account] ?? []
    guard version >= 0, version <= events.count else {
      return .violated(
        violation(
          "Query results match the events",
          "A query reported version \(version) of \(account), but the account has \(events.count) "
            + "events.",
          section: Self.projection))
    }
    let right = version == 0 ? 0 : events[version - 1].balance
    guard cents == right else {
      return .violated(
        violation(
          "Query results match the events",
          "A query reported \(cents) cents in \(account) at version \(version), but the events up to that "
            + "version add up to \(right)." + guess(cents &- right, events.prefix(version)),
          section: Self.projection))
    }
    guard version >= wanted else {
      return .violated(
        violation(
          "Read your writes",
          "A query asked for \(account) at version \(wanted) or later, but the reply has version "
            + "\(version).",
          section: Self.projection))
    }
    guard version >= known else { return .violated(back(account, "version", version, known)) }
    return .holds
  }

  /// A query for all accounts was answered.
  public func checkTotal(cents: Int, position: Int, known: Int) -> Verdict {
    guard totals.indices.contains(position), totals[position] == cents else {
      return .violated(
        violation(
          "Query results match the events",
          "A query reported a total of \(cents) cents for all accounts at position \(position). "
            + (totals.indices.contains(position)
              ? "The events up to that position add up to \(totals[position])."
              : "The store holds \(self.position) events."),
          section: Self.projection))
    }
    guard position >= known else { return .violated(back("all accounts", "position", position, known)) }
    return .holds
  }

  private func back(_ what: String, _ unit: String, _ now: Int, _ before: Int) -> Violation {
    violation(
      "Monotonic reads on each node",
      "The node reported \(unit) \(now) for \(what) after it had already reported \(unit) \(before).",
      section: Self.projection)
  }

  /// What one mistake would come to this difference.
  private func guess(_ difference: Int, _ events: ArraySlice<Entry>) -> String {
    for (place, event) in events.enumerated().reversed() where event.cents != 0 {
      if difference == event.cents { return " Check whether version \(place + 1) was applied twice." }
      if difference == -event.cents { return " Check whether version \(place + 1) was skipped." }
    }
    return ""
  }

  // MARK: In the end

  /// All letters are out.
  public func checkEnd() -> Verdict {
    for (account, events) in accounts.sorted(by: { $0.key < $1.key }) {
      for (place, event) in events.enumerated()
      where event.needsLetter && !letters.contains(Place(account: account, version: place + 1)) {
        return .violated(
          violation(
            "Every large withdrawal gets a letter",
            "Event \(account)/\(place + 1) is a withdrawal of \(-event.cents) cents, but no letter was "
              + "mailed for it.",
            section: Self.replay))
      }
    }
    return .holds
  }

  private func words(_ command: Command) -> String {
    "\(command.id) (\(command.cents < 0 ? "withdraw" : "deposit") \(abs(command.cents)), \(command.account))"
  }

  private func violation(_ property: String, _ evidence: String, section: String = Self.aggregate)
    -> Violation
  {
    Violation(property: property, section: section, evidence: evidence)
  }

  private static let aggregate = "Vernon 2013, appendix A"
  private static let projection = "Young, CQRS Documents"
  private static let replay = "Fowler, Event Sourcing"
}
