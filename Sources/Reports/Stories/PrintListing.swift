/// All that the handlers of a run printed, each line with its virtual time and node.
public enum PrintListing {
  private static let maxLines: Int = 2_000
  private static let maxColumns: Int = 1_000

  /// The listing; empty if nothing was printed.
  public static func lines(of picture: RunPicture) -> [StoryLine] {
    let prints = picture.events.flatMap { event in
      (event.prints ?? []).map { EventLines.time(event.timeMicroseconds) + "n\(event.node)  \($0)" }
    }
    guard !prints.isEmpty else { return [] }
    let isComplete = prints.count <= maxLines && picture.eventsLeftOut == 0
    let shown = prints.suffix(maxLines).map { StoryLine.verbatim($0, columns: maxColumns) }
    let title = isComplete ? "Your code printed:" : "The last \(shown.count) lines that your code printed:"
    return [StoryLine(title, .bold)] + shown
  }
}
