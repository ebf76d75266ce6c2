extension ListOrders {
  func value(_ step: Int32) -> String { history.name(ofValue: history.step(Int(step)).written ?? 0) }

  func shown(_ list: ArraySlice<Int>) -> String {
    // The end of a list tells it from others.
    let ending = list.suffix(6).map(history.name(ofValue:)).joined(separator: " ")
    return list.count > 6 ? "[… \(ending)]" : "[\(ending)]"
  }

  /// What a step read: x = [1 2].
  func shown(_ read: Int32) -> Text {
    "\(history.keys[Int(history.stepKey[Int(read)])]) = \(shown(elements(read)[...]))"
  }

  func shown(version: Int32, of key: Int32) -> Text {
    let length = Int(version - first[Int(key)])
    return "\(history.keys[Int(key)]) = \(shown(self.version(longest[Int(key)]).prefix(length)))"
  }

  /// The name of the transaction that a step belongs to.
  func reader(_ step: Int32) -> String { history.name(owner(step)) }

  /// Notes that a read has an append of its own transaction among those of others.
  mutating func reportOwn(_ append: Int32, misplacedIn read: Int32) {
    let element: Int = history.step(Int(append)).written ?? 0
    if elements(read).count(where: { $0 == element }) > 1 { reportDuplicate(read, element) }
    report(append > read ? .futureRead : .internalInconsistency, [owner(read)], at: read) {
      append > read
        ? "\($0.reader(read)) read \($0.shown(read)), but appended \($0.value(append)) only after that read"
        : "\($0.reader(read)) read \($0.shown(read)), which has its own \($0.value(append)) where it cannot be"
    }
  }

  mutating func reportReordered(_ read: Int32, _ append: Int32) {
    report(.reorderedAppends, [owner(read), owner(append)], at: read) {
      """
      \($0.reader(read)) read \($0.shown(read)), but \($0.reader(append)) appended \
      \($0.value($0.previousOwn[Int(append)])) before \($0.value(append))
      """
    }
  }

  mutating func reportInternal(_ read: Int32, _ before: Int32, _ appends: Int) {
    report(.internalInconsistency, [owner(read)], at: read) {
      let (reader, seen) = ($0.reader(read), $0.shown(read))
      let own = $0.ownAppends(of: $0.owner(read), to: $0.history.stepKey[Int(read)])
      guard before >= 0 else { return "\(reader) read \(seen), although it itself had appended \(own)" }
      return appends == 0
        ? "\(reader) read \(seen), although it itself had read \($0.shown(before))"
        : "\(reader) read \(seen), although it itself had read \($0.shown(before)) and had appended \(own)"
    }
  }

  mutating func reportAborted(_ read: Int32, _ append: Int32) {
    report(.abortedRead, [owner(read), owner(append)], at: read) {
      """
      \($0.reader(read)) read \($0.shown(read)), but \($0.reader(append)), which appended \
      \($0.value(append)), aborted
      """
    }
  }

  mutating func reportUnwritten(_ read: Int32, _ value: Int) {
    report(.unwrittenRead, [owner(read)], at: read) {
      "\($0.reader(read)) read \($0.shown(read)), but no transaction appended \($0.history.name(ofValue: value))"
    }
  }

  mutating func reportDuplicate(_ read: Int32, _ value: Int) {
    report(.duplicateElement, [owner(read)], at: read) {
      "\($0.reader(read)) read \($0.shown(read)), which has \($0.history.name(ofValue: value)) twice"
    }
  }

  mutating func reportMissed(_ kind: Anomaly.Kind, _ missed: MissedWrite) {
    report(kind, [Int(missed.writer), Int(missed.read.transaction)], at: missed.read.step) {
      let (writer, step) = ($0.history.name(Int(missed.writer)), missed.read.step)
      let appended = $0.ownAppends(of: Int(missed.writer), to: missed.read.key)
      let (reader, seen) = ($0.reader(step), $0.shown(step))
      return kind == .fracturedRead
        ? "\(reader) saw a write of \(writer), but read \(seen) without what \(writer) appended: \(appended)"
        : "\(reader) came after \(writer), but read \(seen) without what \(writer) appended: \(appended)"
    }
  }

  /// Why a dependency leads from one transaction to another, in words.
  func reason(_ kind: EdgeKind, _ from: Int, _ to: Int, _ step: Int) -> Text {
    let (earlier, later) = (history.name(from), history.name(to))
    let number = Int32(step)
    let key = history.keys[Int(history.stepKey[step])]
    switch kind {
    case .writeRead:
      let appended = ownAppends(of: from, to: history.stepKey[step])
      return "\(later) read \(shown(number)), where \(earlier) had appended \(appended)"
    case .readWrite:
      let appended = ownAppends(of: to, to: history.stepKey[step])
      return "\(earlier) read \(shown(number)) without what \(later) appended: \(appended)"
    case .writeWrite where position[step] < 0:
      return
        """
        \(later) appended \(value(number)) to \(key) after the longest list that was read, the end of \
        which is by \(earlier)
        """
    case .writeWrite:
      return """
        \(later) appended \(value(number)) to \(key) after \(earlier) had appended \
        \(ownAppends(of: from, to: history.stepKey[step]))
        """
    case .inferred, .causal:
      return inferredReason(kind, earlier, later, step: step)
    case .session, .realTime, .link: return ""
    }
  }

  private func ownAppends(of place: Int, to key: Int32) -> Text {
    let steps = history.firstStep[place]..<history.firstStep[place + 1]
    let appended = steps.filter { history.stepKey[Int($0)] == key }.compactMap {
      history.step(Int($0)).written
    }
    return list(verbatim: appended.map(history.name(ofValue:)))
  }

  private func inferredReason(_ kind: EdgeKind, _ earlier: String, _ later: String, step: Int) -> Text {
    let reader = history.name(owner(Int32(step)))
    let seen = shown(Int32(step))
    return kind == .inferred
      ? "\(reader) saw a write of \(earlier), and read \(seen), of which \(later) wrote the end"
      : "\(reader) saw what comes after \(earlier), and read \(seen), of which \(later) wrote the end"
  }
}
