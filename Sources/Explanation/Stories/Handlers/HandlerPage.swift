import Diagnosis
import TerminalOutput

/// `lab replay --at`: one event, with the lines that its handler ran.
package struct HandlerPage {
  /// With the verdict, two commands and the prompt, it then fits a terminal of 24 lines.
  private static let maxLines: Int = 20
  /// How many of the lines behind its effects are shown, if the lines that ran are not recorded.
  private static let maxQuotedLines: Int = 5

  /// The event with its lines, folded as little as lets it fit.
  package let lines: [StoryLine]
  /// Whether it leaves out some of the lines that ran.
  package let isFolded: Bool
  /// Whether the student's code ran, but its lines were not recorded.
  package let lacksCode: Bool
  /// A field that the handler changed or that the failure is about, to look at next.
  package let field: FieldQuery?

  /// Creates the page of an event, which is given by its id.
  package init(
    of id: Int, in picture: RunPicture, columns: Int, isUnfolded: Bool,
    sources: SourceLocator = SourceLocator()
  ) {
    let event = picture.events[id]
    let handler = picture.events[event.continues ?? id]
    var page = EventPage(picture: picture, columns: columns)
    if isUnfolded {
      page.maxChanges = .max
      page.maxPrints = .max
    }
    let room = Self.maxLines - page.lines(of: event, code: []).count
    var listing: CodeListing?
    for folding in isUnfolded ? [.nothing] : CodeListing.Folding.allCases {
      listing = CodeListing(of: handler, in: picture, folding: folding, columns: columns)
      if listing?.lines.count ?? 0 <= room { break }
    }
    let places = event.effects.compactMap { $0.place == nil ? nil : $0.callers?.first ?? $0.source }
    let quoted = places.grouped(by: \.self).prefix(Self.maxQuotedLines).compactMap {
      sources.row(at: $0[0], columns: columns)
    }
    lines = page.lines(of: event, code: listing?.lines) + (listing == nil ? quoted : [])
    isFolded =
      listing?.isFolded == true || max(event.fieldChanges.count, event.diskChanges.count) > page.maxChanges
      || event.prints?.count ?? 0 > page.maxPrints
    let isStudents = handler.runsHandler && picture.isHandledByStudent(handler)
    lacksCode = listing == nil && isStudents && picture.lacksDebugger != true
    let changed = picture.rankedChanges(of: handler).first?.path.container
    field = picture.subjectField(on: event.node) ?? changed.flatMap { FieldQuery(node: event.node, keys: $0) }
  }

  /// The page, and the commands that show more.
  package func lines(endingWith commands: ReplayCommands, event number: Int) -> [StoryLine] {
    var footer: [Text] = []
    if isFolded { footer.append("all:    \(commands.at(number)) --unfold, to see what + and … fold") }
    if lacksCode { footer.append("lines:  \(commands.at(number)) --debug, in a debugger") }
    if let field { footer.append("field:  \(commands.field(field))") }
    return lines + footer.map { StoryLine($0) }
  }
}
