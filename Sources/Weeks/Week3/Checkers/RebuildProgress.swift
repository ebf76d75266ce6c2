/// How far a node has read the stream of all events since it was asked to rebuild.
///
/// The store does not tell whether a page is for the new projection or the live one, and the two may overtake each other. So
/// the pages count in any order.
package struct RebuildProgress {
  /// The node has read all events up to this position.
  package private(set) var position: Int = 0
  private var pages: [Range<Int>]

  /// - Parameter inFlight: The pages that the store served just before the request, whose replies may arrive after it.
  package init(inFlight: [Range<Int>]) { pages = inFlight.filter { $0.lowerBound > 0 } }

  /// The store has served the events after the lower bound, up to the upper one.
  package mutating func add(_ page: Range<Int>) {
    pages.append(page)
    while let next = pages.first(where: { $0.contains(position) }) { position = next.upperBound }
    pages.removeAll { $0.upperBound <= position }
  }
}
