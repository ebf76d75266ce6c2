import LabKit

/// Collects one run's `Coverage`. An operation meets a fault that is in effect when it is issued, or shortly before or after.
struct CoverageRecorder {
  /// The part of the world that a fault affects.
  private enum Subject: Hashable {
    case node(Int)
    case clock(Int)
    case cut(from: Int, to: Int)
    case link(from: Int, to: Int)
  }

  private static let windowMicroseconds: Int = 200_000

  private(set) var coverage: Coverage = Coverage()
  private var faultsInEffect: [Subject: [Coverage.Fault]] = [:]
  private var counts: [Coverage.Fault: Int] = [:]
  private var endTimes: [Coverage.Fault: Int] = [:]
  private var issueTimes: [String: Int] = [:]

  mutating func note(operation: String, at time: Int) {
    issueTimes[operation] = time
    let met = endTimes.keys.filter {
      counts[$0, default: 0] > 0 || time - endTimes[$0, default: 0] <= Self.windowMicroseconds
    }
    coverage.operations[operation, default: []].formUnion(met)
  }

  mutating func note(situation: String) { coverage.situations[situation, default: 0] += 1 }

  mutating func see(_ record: TraceRecord, at time: Int) {
    if case .started(let node, _) = record { set(.node(node), to: [], at: time) }
    if case .crashed(let node, let isCutShort) = record {
      set(.node(node), to: [isCutShort ? .crashInHandler : .crash], at: time)
    }
    guard case .faultChanged(let bytes) = record, let command = try? WorldCommand(wireBytes: bytes) else {
      return
    }
    if case .cut(let from, let to, let isCut) = command {
      set(.cut(from: from, to: to), to: isCut ? [.partition] : [], at: time)
    } else if case .setLink(let from, let to, let profile) = command {
      set(.link(from: from, to: to), to: Self.faults(of: profile), at: time)
    } else if case .setClock(let node, let drift, let offset) = command {
      set(.clock(node), to: drift == 0 && offset == 0 ? [] : [.clock], at: time)
    }
  }

  private static func faults(of link: LinkProfile) -> [Coverage.Fault] {
    let isSlow = link.delayMicroseconds.upperBound > 2 * LinkProfile().delayMicroseconds.upperBound
    return (link.lossPartsPerMillion > 0 ? [.loss] : [])
      + (link.duplicationPartsPerMillion > 0 ? [.duplication] : [])
      + (isSlow || link.tailPartsPerMillion > 0 ? [.delay] : [])
  }

  private mutating func set(_ subject: Subject, to faults: [Coverage.Fault], at time: Int) {
    for fault in faultsInEffect.removeValue(forKey: subject) ?? [] {
      counts[fault, default: 0] -= 1
      endTimes[fault] = time
    }
    guard !faults.isEmpty else { return }
    faultsInEffect[subject] = faults
    coverage.faults.formUnion(faults)
    for fault in faults {
      counts[fault, default: 0] += 1
      endTimes[fault] = time
    }
    for (operation, issued) in issueTimes where time - issued <= Self.windowMicroseconds {
      coverage.operations[operation, default: []].formUnion(faults)
    }
  }
}
