import Checkers

/// State that a restart lost.
extension RunEnd {
  private static let maxTestedRestarts: Int = 2

  /// A restart that lost something about the failure's subject, if the run passes without its crash.
  func restartLoss(testingWith experiments: Experiments) -> Note? {
    let identifiers = relatedIdentifiers
    let losses = handlers.filter { $0.boot ?? 1 > 1 }.suffix(30).reversed().map { restart in
      let lost = picture.rankedChanges(of: restart).filter { change in
        change.before != nil && picture.noise?.contains(change) != true
          && (picture.subjects.contains { $0.isKey(of: change.path) }
            || identifiers.contains { !change.path.ranges(ofWord: $0).isEmpty })
          // A node that has got the value back did not need it on its disk.
          && fields[restart.node]?[change.path] != change.before
          // An interrupted handler's work is lost rightly, if there is still time to do it again.
          && (isLongAgo(restart)
            || lastWrite(of: [change.path], on: restart.node, before: restart.id)?.isInterrupted != true)
      }
      return (restart: restart, lost: lost)
    }.filter { !$0.lost.isEmpty }
    let ofSuspects = losses.filter { suspects.contains($0.restart.node) }
    let ordered = ofSuspects + losses.filter { !suspects.contains($0.restart.node) }
    for (restart, lost) in ordered.prefix(Self.maxTestedRestarts) {
      guard
        let crash = picture.events[..<restart.id].last(where: { $0.kind == .crash && $0.node == restart.node }
        ),
        experiments.prevents(.skipCrashes(atMicroseconds: crash.timeMicroseconds))
      else { continue }
      let volatile = experiments.volatileFields()
      func isUsual(_ change: RunPicture.FieldChange) -> Bool {
        volatile?.contains(FieldPath(change.path).shape) == true
      }
      // What a node writes again after a restart is meant to be volatile, unless passing seeds keep it and the check fails at once.
      let missed = lost.filter { change in
        lastWrite(of: [change.path], on: restart.node)?.id == restart.id
          || volatile != nil && !isUsual(change) && !isLongAgo(restart)
      }
      let unusual = missed.filter { !isUsual($0) }
      guard !missed.isEmpty else { continue }
      return note(on: unusual.isEmpty ? missed : unusual, at: restart, isUsual: unusual.isEmpty).tested
    }
    return nil
  }

  private func note(on lost: [RunPicture.FieldChange], at restart: RunPicture.Event, isUsual: Bool) -> Note {
    let node = restart.node
    var text: Text = """
      The run passes without the crash before n\(node)'s restart at \(restart.milliseconds) ms, which did not \
      restore: \(FieldSummary.text(of: lost, columns: Self.fieldColumns)).
      """
    let disk = picture.contents(of: node, after: restart.id - 1).disk
    var wrongStep: Int?
    switch PersistedCopy(ofField: lost[0].path, value: lost[0].before ?? "", on: disk) {
    case .found(let path):
      text += " " + "The disk did have \(path)."
      wrongStep = restart.id
    case .missing:
      text += " " + "That value of \(FieldPath(lost[0].path).element) was not on the disk."
      wrongStep = lastWrite(of: [lost[0].path], on: node, before: restart.id)?.id
    case .unknown:
      wrongStep = lastWrite(of: [lost[0].path], on: node, before: restart.id).flatMap {
        $0.isInterrupted == true ? $0.id : nil
      }
    }
    if isUsual { text += " " + "Restarts in passing seeds lose such fields too, so this may be harmless." }
    return Note(.restartLoss, text, events: [restart.id], wrongStep: isUsual ? nil : wrongStep)
  }

  /// Values that are stored beside a subject and look like identifiers, such as the transaction that holds a lock.
  private var relatedIdentifiers: [String] {
    nodes.flatMap { node in subjectPaths(on: node).prefix(20).compactMap { fields[node]?[$0] } }
      .filter { $0.count > 3 && $0.contains(where: \.isNumber) }
  }
}
