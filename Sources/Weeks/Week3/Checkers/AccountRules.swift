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
    var place: String { "\(account)/\(version(of: account) + 1)" }
    guard let command = commands[id], command.account == account, let cents, command.cents == cents else {
      throw Violation(
        .everyEventMatchesACommand,
        expected: commands[id].map { "an event of schema 2 that changes \($0.account) by \($0.cents) cents" },
        seen: commands[id].map {
          "Event \(place) was appended for command \(words($0)), but it does not match that command."
        }
          ?? "Event \(place) was appended for command \"\(id)\", which no client sent.",
        subjects: [Subject(.request, id), Subject(.account, account)])
    }
    if let version = done[id] {
      throw Violation(
        .commandIsAppliedAtMostOnce,
        seen: """
          Event \(place) was appended for command \(words(command)), which had already produced event \
          \(account)/\(version).
          """,
        subjects: [Subject(.request, id), Subject(.account, account)])
    }
    let balance = balance(of: account)
    guard balance + cents >= 0 else {
      throw Violation(
        .noBalanceIsNegative,
        expected: "the reply `.insufficient`, and no event",
        seen:
          "Event \(place) was appended for command \(words(command)), but \(account) holds only \(balance) cents.",
        subjects: [Subject(.request, id), Subject(.account, account)])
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
      throw Violation(
        .lettersOnlyForLargeWithdrawals,
        seen: "A letter was mailed for \(account)/\(version). "
          + (version > self.version(of: account) || version < 1
            ? "There is no such event."
            : accounts[account]?[version - 1].command == nil
              ? "That event has schema 1, so its letter was already mailed when it was written."
              : "That event changes the balance by \(accounts[account]?[version - 1].cents ?? 0) cents."),
        subjects: [Subject(.account, account)])
    }
    guard letters.insert(Place(account: account, version: version)).inserted else {
      throw Violation(
        .oneLetterPerWithdrawal,
        seen: "A second letter for \(account)/\(version) was mailed, under a different letter id.",
        subjects: [Subject(.account, account)])
    }
  }

  // MARK: What is told

  /// A command was answered: done.
  public func checkDone(_ id: String, version: Int) -> Verdict {
    guard done[id] != version else { return .holds }
    return .violated(
      Violation(
        .acknowledgedCommandsAreInTheStore,
        seen:
          "Command \(commands[id].map(words) ?? Text(verbatim: id)) was acknowledged as done at version \(version). "
          + (done[id].map { "In the store, its event has version \($0)." }
            ?? "The store has no event for this command."),
        subjects: [Subject(.request, id)] + (commands[id].map { [Subject(.account, $0.account)] } ?? [])))
  }

  /// A command was answered: there is not enough. Since it was asked for, the account has had at least this version.
  public func checkInsufficient(_ id: String, sinceVersion version: Int) -> Verdict {
    guard let command = commands[id] else { return .holds }
    let events = accounts[command.account] ?? []
    if let doneAt = done[id], doneAt <= version {
      return .violated(
        Violation(
          .retryOfAnAppliedCommandSucceeds,
          expected: "the reply `.done` with version \(doneAt)",
          seen: """
            Command \(words(command)) is already in the store as event \(command.account)/\(doneAt), but a \
            retry of it was refused.
            """,
          subjects: [Subject(.request, id), Subject(.account, command.account)]))
    }
    func minBalance(upTo last: Int) -> Int {
      (version...max(version, last)).map { $0 == 0 ? 0 : events[$0 - 1].balance }.min() ?? 0
    }
    let least = minBalance(upTo: events.count)
    guard least + command.cents >= 0 else {
      // A node that has read the command's own event knows that it is done, so only an earlier balance excuses a refusal.
      guard let doneAt = done[id], minBalance(upTo: doneAt - 1) + command.cents >= 0 else { return .holds }
      return checkNotApplied(id)
    }
    return .violated(
      Violation(
        .coveredWithdrawalIsNotRefused,
        seen: """
          Command \(words(command)) was refused, although \(command.account) has held at least \(least) \
          cents ever since the command was sent.
          """,
        subjects: [Subject(.request, id), Subject(.account, command.account)]))
  }

  /// Checks a refusal that is wrong if the command has an event, such as that of a command that was sent only once.
  package func checkNotApplied(_ id: String) -> Verdict {
    guard let command = commands[id], let version = done[id] else { return .holds }
    return .violated(
      Violation(
        .retryOfAnAppliedCommandSucceeds.headed(
          "A refused command has no event", rule: "The reply `.insufficient` means that nothing was written."),
        expected: "the reply `.done` with version \(version)",
        seen: """
          Command \(words(command)) was refused, although it is in the store as event \
          \(command.account)/\(version).
          """,
        subjects: [Subject(.request, id), Subject(.account, command.account)]))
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
        Violation(
          .queryResultsMatchTheEvents,
          seen:
            "A query reported version \(version) of \(account), but the account has \(events.count) events.",
          subjects: [Subject(.account, account)]))
    }
    let right = version == 0 ? 0 : events[version - 1].balance
    guard cents == right else {
      return .violated(
        Violation(
          .queryResultsMatchTheEvents,
          seen: """
            A query reported \(cents) cents in \(account) at version \(version), but the events up to that \
            version add up to \(right).
            """ + guess(cents &- right, events.prefix(version)),
          subjects: [Subject(.account, account)]))
    }
    guard version >= wanted else {
      return .violated(
        Violation(
          .readYourWrites,
          seen:
            "A query asked for \(account) at version \(wanted) or later, but the reply has version \(version).",
          subjects: [Subject(.account, account)]))
    }
    guard version >= known else { return .violated(back(account, version, known)) }
    return .holds
  }

  /// A query for all accounts was answered.
  public func checkTotal(cents: Int, position: Int, known: Int) -> Verdict {
    guard totals.indices.contains(position), totals[position] == cents else {
      return .violated(
        Violation(
          .totalMatchesTheEvents,
          seen: "A query reported a total of \(cents) cents for all accounts at position \(position). "
            + (totals.indices.contains(position)
              ? "The events up to that position add up to \(totals[position])."
              : "The store holds \(self.position) events.")))
    }
    guard position >= known else { return .violated(back(nil, position, known)) }
    return .holds
  }

  private func back(_ account: String?, _ now: Int, _ before: Int) -> Violation {
    Violation(
      .monotonicReadsOnEachNode,
      seen: account.map {
        "The node reported version \(now) for \($0) after it had already reported version \(before)."
      }
        ?? "The node reported position \(now) for all accounts after it had already reported position \(before).",
      subjects: account.map { [Subject(.account, $0)] } ?? [])
  }

  /// What one mistake would come to this difference.
  private func guess(_ difference: Int, _ events: ArraySlice<Entry>) -> Text {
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
          Violation(
            .everyLargeWithdrawalGetsALetter,
            seen: """
              Event \(account)/\(place + 1) is a withdrawal of \(-event.cents) cents, but no letter was mailed \
              for it.
              """,
            subjects: [Subject(.account, account)]))
      }
    }
    return .holds
  }

  private func words(_ command: Command) -> Text {
    command.cents < 0
      ? "\(command.id) (withdraw \(-command.cents), \(command.account))"
      : "\(command.id) (deposit \(command.cents), \(command.account))"
  }

}
