import Diagnosis
import TerminalOutput

/// What each node waits for at the end of a run without progress.
struct WaitingNodes {
  let picture: RunPicture
  let columns: Int

  /// - Parameter limit: how many lines there may be.
  func lines(atMost limit: Int) -> [StoryLine] {
    let states = NodeStates(picture)
    var shown: [Int] = []
    for node in (picture.facts.blamedNodes ?? []) + picture.facts.concernedNodes
      + (1...max(1, picture.facts.nodeCount))
    // Nodes that the course provides wait for nothing, and one that never started is not part of the run.
    where !shown.contains(node) && states[node]?.hasStarted == true
      && (!picture.facts.isGiven(node) || states[node]?.isUp != true)
    {
      shown.append(node)
    }
    guard !shown.isEmpty else { return [] }
    let listed = shown.prefix(shown.count < limit ? shown.count : max(1, limit - 2))
    return [StoryLine("What each node is waiting for at \(picture.endMicroseconds / 1_000) ms:", .bold)]
      + listed.sorted().flatMap {
        StoryLine.wrapped("  n\($0)  " + states.words($0), columns: columns, indent: "      ", atMost: 2)
      }
      + (listed.count < shown.count ? [StoryLine("  … and \(shown.count - listed.count) more")] : [])
  }
}
