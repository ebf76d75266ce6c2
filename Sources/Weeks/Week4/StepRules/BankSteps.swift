import LabKit
import Runner

/// What a bank's replies reveal about which requests took effect.
struct BankSteps {
  /// A read whose balances differ from what the other replies add up to.
  private struct Surprise {
    let step: HandlerStep
    /// Of the accounts that no concurrent request changes; 0 where the balance is as expected.
    let differences: [AccountID: Int]
  }

  let exchanges: [RunSteps.Exchange<BankRequest, BankReply>]
  private let firstAsked: [BankRequest: Int]
  private let done: [BankRequest: HandlerStep]
  private var surprises: [Surprise] = []

  init(_ run: RunSteps) {
    exchanges = run.exchanges(BankRequest.self, BankReply.self)
    firstAsked = Dictionary(
      run.requests(BankRequest.self).map { ($0.request, $0.step.index) }, uniquingKeysWith: min)
    done = Dictionary(exchanges.filter { $0.reply == .done }.map { ($0.request, $0.step) }) { first, _ in
      first
    }
    let answered = Dictionary(exchanges.map { ($0.request, $0.step.index) }, uniquingKeysWith: min)
    let writes = firstAsked.map {
      (
        asked: $1, answered: answered[$0] ?? .max, isDone: done[$0] != nil,
        changes: $0.operation.balanceChanges
      )
    }
    for read in exchanges {
      guard case .balances(let balances) = read.reply else { continue }
      var differences = Dictionary(
        uniqueKeysWithValues: zip(AccountID.all, balances.map { $0 &- BankBounds.initialCents }))
      for write in writes where write.asked < read.step.index {
        for (account, cents) in write.changes {
          if write.answered > read.firstAsked.index {
            differences[account] = nil
          } else if write.isDone {
            differences[account]? &-= cents
          }
        }
      }
      if differences.values.contains(where: { $0 != 0 }) {
        surprises.append(Surprise(step: read.step, differences: differences))
      }
    }
  }

  /// The step whose reply shows that a transfer or a withdrawal took effect; nil if another request explains it as well.
  func firstReply(showing request: BankRequest) -> HandlerStep? {
    // The late copy of a request that its client has finished with may get any reply.
    guard done[request] == nil else { return nil }
    return surprises.first { surprise in
      let fitting = firstAsked.filter { other, asked in
        let visible = other.operation.balanceChanges.filter { surprise.differences[$0.key] != nil }
        return asked < surprise.step.index && !visible.isEmpty
          && visible.allSatisfy { surprise.differences[$0] == $1 }
      }
      let rivals = fitting.keys.filter {
        !Set($0.operation.accounts).isDisjoint(with: request.operation.accounts)
      }
      return rivals == [request]
    }?.step
  }
}

extension BankOperation {
  /// What it adds to each account that it changes.
  var balanceChanges: [AccountID: Int] {
    switch self {
    case .transfer(let cents, let from, let to) where from != to && cents != 0: [from: -cents, to: cents]
    case .withdrawLinked(let cents, let from, _) where cents != 0: [from: -cents]
    default: [:]
    }
  }
}
