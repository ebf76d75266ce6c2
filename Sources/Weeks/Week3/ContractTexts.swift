import LabKit
import Localization

// LabKit does not depend on Localization, so the translatable forms of its descriptions are here.

extension AccountCommand {
  var text: Text {
    switch self {
    case .deposit(let cents): "deposit \(cents)"
    case .withdraw(let cents): "withdraw \(cents)"
    }
  }
}

extension Letter {
  var text: Text { "letter for \(account)/\(version)" }
}

extension PostNews {
  var text: Text { isNew ? "\(letter.text) is mailed" : "\(sender) requests the \(letter.text) again" }
}

extension StoredEvent {
  var text: Text {
    let event: Text = "\(account)/\(version): \(record.kind) \(record.amount)"
    return record.schema == 2 ? event : "\(event), schema \(record.schema)"
  }
}

extension EventStoreNews {
  var text: Text {
    switch self {
    case .appended(let event, let node): "\(event.text), appended by \(node)"
    case .read(let account, let version, let count, let node):
      "\(node) reads \(account)/\(version + 1) to \(version + count)"
    case .readAll(let position, let count, let node):
      "\(node) reads all events from position \(position + 1) to \(position + count)"
    }
  }
}

extension CarrierEffect {
  var text: Text {
    isTaken
      ? "\(parcel.id) of \(parcel.customer) is accepted" : "\(parcel.id) of \(parcel.customer) is rejected"
  }
}

extension LogNews {
  var text: Text {
    switch self {
    case .read(let partition, let next): "\(partition) is polled up to offset \(next)"
    case .appended(let record, let topic): "\(record.value) is appended to \(topic)"
    }
  }
}

extension SagaEffect {
  var text: Text {
    switch kind {
    case .begun: "\(action.step) of \(action.order) begins"
    case .done: "\(action.step) of \(action.order) is performed"
    case .refused: "\(action.step) of \(action.order) is refused"
    case .undone: "\(action.step) of \(action.order) is compensated"
    case .blocked: "\(action.step) of \(action.order) is blocked"
    case .cannotBeUndone: "\(action.step) of \(action.order) cannot be compensated"
    }
  }
}
