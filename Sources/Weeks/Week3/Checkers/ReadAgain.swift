import Checkers
import LabKit

/// What nodes were given before they fell, and whether they ask for it again.
struct ReadAgain {
  private struct Reader: Hashable {
    let node: Int
    /// Nil for all accounts.
    let account: String?
  }

  private struct Given {
    var boot: Int
    var now = 0
    /// In earlier lives.
    var before = 0
  }

  private var given: [Reader: Given] = [:]
  private var free: Set<Int> = []

  /// A node may read all events again.
  mutating func allowAll(_ node: Int) { free.insert(node) }

  mutating func note(_ account: String?, upTo number: Int, by node: Int, boot: Int) {
    let reader = Reader(node: node, account: account)
    var given = given[reader] ?? Given(boot: boot)
    if given.boot != boot { given = Given(boot: boot, before: max(given.before, given.now)) }
    given.now = max(given.now, number)
    self.given[reader] = given
  }

  func judge(_ account: String?, after number: Int, by node: Int, boot: Int, isJudged: Bool) throws {
    guard isJudged, !(account == nil && free.contains(node)),
      let given = given[Reader(node: node, account: account)]
    else { return }
    let before = given.boot == boot ? given.before : max(given.before, given.now)
    guard before - number > AccountBounds.mostReadAgain else { return }
    let stream: Text = account.map { Text(verbatim: $0) } ?? "all accounts"
    throw Violation(
      .restartRereadsFewEvents,
      seen: """
        After a restart, a node may reread at most \(AccountBounds.mostReadAgain) events. n\(node) \
        requested the events of \(stream) after number \(number), but before its crash \
        it had already read up to number \(before).
        """,
      subjects: account.map { [Subject(.account, $0)] } ?? [], nodes: [NodeID(node)])
  }
}
