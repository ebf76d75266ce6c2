import LabKit
import Localization

// Translatable versions of LabKit's descriptions of the bank's requests and replies.

extension NoteStep {
  var message: Text {
    switch self {
    case .read(let account): "read \(account)"
    case .append(let note, let account): "append note \(note) to \(account)"
    }
  }
}

extension BankOperation {
  var message: Text {
    switch self {
    case .transfer(let cents, let from, let to): "move \(cents) from \(from) to \(to)"
    case .withdrawLinked(let cents, let from, let linked):
      "withdraw \(cents) from \(from), linked to \(linked)"
    case .readAll: "read all accounts"
    case .transaction(let steps): steps.map(\.message).joined(by: ", ")
    }
  }
}

extension BankRequest {
  var message: Text {
    let name = "c\(client).\(number)"
    return "\(operation.message) (\(name))"
  }
}

extension BankReply {
  var message: Text {
    switch self {
    case .done, .notes([]): "done"
    case .refused: "refused"
    case .aborted: "aborted"
    case .balances, .notes: Text(verbatim: description)
    }
  }
}
