import Checkers
import LabKit

/// A client's request that names the data it is about.
protocol SubjectRequest: WireValue {
  /// The data, the most specific first.
  var subjects: [Subject] { get }
}

extension LogRequest: SubjectRequest {
  var subjects: [Subject] {
    switch self {
    case .append(_, let key, let value):
      [Subject(.value, value), Subject(.key, key)] + orderSubjects(key, value)
    case .poll(let partition, _, _), .retain(let partition, _): [Subject(.partition, partition)]
    case .join(let group, let member), .leave(let group, let member), .commit(let group, let member, _, _):
      [Subject(.member, member), Subject(.group, group), Subject(.group, group.name)]
    case .committed(let group): [Subject(.group, group), Subject(.group, group.name)]
    }
  }

  /// The key of an order's event is the order's id.
  private func orderSubjects(_ key: String, _ value: String) -> [Subject] {
    let record = LogRecord(offset: 0, key: key, value: value)
    return OrderEvent(record) != nil || StepEvent(record) != nil ? [Subject(.order, key)] : []
  }
}

extension OrderRequest: SubjectRequest {
  var subjects: [Subject] {
    switch self {
    case .place(_, let key, _): [Subject(.key, key)]
    case .cancel(let id): [Subject(.order, id)]
    case .orders: []
    }
  }
}

extension SagaRequest: SubjectRequest {
  var subjects: [Subject] {
    switch self {
    case .start(let order), .outcome(let order): [Subject(.order, order)]
    }
  }
}

extension Arrangement: SubjectRequest {
  var subjects: [Subject] { [Subject(.order, order)] }
}

extension DispatchRequest: SubjectRequest {
  var subjects: [Subject] {
    switch self {
    case .redrive(let customer), .heldBack(let customer): [Subject(.key, customer)]
    }
  }
}

extension CarrierRequest: SubjectRequest {
  var subjects: [Subject] {
    switch self {
    case .reject(let id, _): [Subject(.value, id)]
    case .work: []
    }
  }
}

extension AccountRequest: SubjectRequest {
  var subjects: [Subject] {
    switch self {
    case .command(_, let account, let id): [Subject(.request, id), Subject(.account, account)]
    case .balance(let account, _): [Subject(.account, account)]
    case .total, .rebuild: []
    }
  }
}
