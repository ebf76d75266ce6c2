import GradebookDatabase

extension Override.Kind {
  /// Whether it sets the grade, excuses the student, or undoes either.
  package var decidesGrade: Bool {
    if case .set = self { true } else { self == .excused || self == .cleared }
  }
  /// Whether it gives a mark, or takes one back.
  package var decidesMark: Bool { isMark || self == .unmarked }
  package var isMark: Bool { if case .mark = self { true } else { false } }
  package var isChoice: Bool { if case .choice = self { true } else { false } }
}

extension [Override] {
  /// The digests whose results are accepted, given one student's overrides in order.
  package var acceptedDigests: Set<String> {
    reduce(into: []) { digests, override in
      guard case .accepted(let digest) = override.kind else { return }
      // Without a digest, it takes back all earlier acceptances.
      if let digest { digests.insert(digest) } else { digests = [] }
    }
  }
}
