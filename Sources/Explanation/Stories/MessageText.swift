import Diagnosis
import LabKit
import TerminalOutput

extension RunPicture {
  private static let minMessageColumns: Int = 12

  /// A message's kind, and as much of what it carries as fits in so many further columns.
  ///
  /// - Parameter description: The message as the trace has it.
  func text(of message: Message, describedAs description: String?, columns: Int) -> String {
    if let whole = message.value?.wholeText(within: columns - 1) { return message.label + " " + whole }
    let description = FieldSummary.abbreviated(description ?? message.label)
    let isDefinedByCourse = facts.givenNodes != nil || facts.faultyNodes != nil
    let limit = columns + message.label.displayColumns
    guard var value = message.value, !isDefinedByCourse else {
      let isUseful = description.displayColumns <= limit || columns >= Self.minMessageColumns
      return isUseful ? description.cut(toColumns: limit) : message.label
    }
    guard columns >= Self.minMessageColumns else { return message.label }
    // The line names the sender and the receiver anyway.
    let addresses = [message.from, message.to].flatMap { ["n\($0)", "'n\($0)'"] }
    let rest = value.children.filter { !addresses.contains($0.value.text) }
    if !rest.isEmpty, rest.allSatisfy({ Int($0.key) == nil }), value.shape != .set {
      let isShortened = rest.count < value.children.count
      // A dictionary's keys serve as fields here, so its size says nothing.
      value = InspectedValue(
        .record, value.text, separator: value.separator, closing: value.closing, children: rest)
      if isShortened, let whole = value.wholeText(within: columns - 1) {
        return "\(message.label) \(whole.dropLast(value.closing.count)), …\(value.closing)"
      }
    }
    // An envelope's other fields, such as a view, say nothing if all messages have the same.
    let own = value.children.filter { child in
      child.value.children.isEmpty || !messages.allSatisfy { $0.value?.children.contains(child) ?? true }
    }
    if own.count == 1, value.children.count > 1, own[0].value.shape == .record {
      value = own[0].value.payload
      value.text = "(…, "
    }
    // A flag, such as whether a vote is granted, is the point of a reply. Next comes the term, which says whether it counts.
    func isFlag(_ part: InspectedValue) -> Bool { ["true", "false"].contains(part.text.lowercased()) }
    let hasRoomForTerm =
      columns >= 4 * Self.minMessageColumns || !value.children.contains { isFlag($0.value) }
    return message.label + " "
      + value.text(columns: columns - 1) { keys, part in
        let isTerm = ["term", "currentterm"].contains(keys.last?.lowercased().filter(\.isLetter))
        return mentionsSubject(keys, part) || isFlag(part) || isTerm && hasRoomForTerm
      }
  }
}
