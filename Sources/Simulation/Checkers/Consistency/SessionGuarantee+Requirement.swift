extension Set<SessionGuarantee> {
  /// The requirement to keep all of these guarantees.
  var requirement: Requirement {
    let all = SessionGuarantee.allCases.filter(contains)
    return Requirement(
      all.map { $0.rawValue.replacing(" ", with: "-") }.joined(separator: "-"), stage: nil,
      title: list(all.prefix(1).map(\.title) + all.dropFirst().map(\.text)),
      source: "Terry and others 1994, section 3", sentence: all.map(\.sentence).joined(by: " "))
  }
}

extension SessionGuarantee {
  fileprivate var text: Text {
    switch self {
    case .readYourWrites: "read your writes"
    case .monotonicReads: "monotonic reads"
    case .monotonicWrites: "monotonic writes"
    case .writesFollowReads: "writes follow reads"
    }
  }

  fileprivate var title: Text {
    switch self {
    case .readYourWrites: "Read your writes"
    case .monotonicReads: "Monotonic reads"
    case .monotonicWrites: "Monotonic writes"
    case .writesFollowReads: "Writes follow reads"
    }
  }

  fileprivate var sentence: Text {
    switch self {
    case .readYourWrites: "A client's reads see its own earlier writes."
    case .monotonicReads: "A client's reads see what its earlier reads saw."
    case .monotonicWrites: "A client that sees a write also sees the writer's earlier writes."
    case .writesFollowReads: "A client that sees a write also sees what the writer had read before."
    }
  }
}
