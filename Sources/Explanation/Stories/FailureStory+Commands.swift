import Runner
import TerminalOutput

/// The footer of a failure screen: what to type next.
extension FailureStory {
  /// - Parameter shown: The events on the screen.
  func commands(about shown: Set<Int>) -> [StoryLine] {
    var lines: [StoryLine] = []
    if let again { lines.append(StoryLine("again:  \(again)")) }
    let replay = failure.map { ReplayCommands(failure: $0, isWhole: isWhole) }
    if outcome != .nonDeterministic, let picture,
      let question = replay?.firstQuestion(about: picture, preferring: shown)
    {
      lines.append(StoryLine(question))
    }
    if let replay, again == nil { lines += otherViews(replay) }
    if let pictureFile { lines.append(StoryLine("see:    \(pictureFile), in a browser")) }
    if let historyFile {
      lines.append(StoryLine("check:  lab check-history --model kv \(historyFile)"))
    }
    return lines
  }

  private func otherViews(_ replay: ReplayCommands) -> [StoryLine] {
    let walk = StoryLine("walk:   \(replay.start) --step")
    guard isReplayed, outcome == .failed || outcome == .crashed else { return [walk] }
    // The nearest run that does not fail is the same but for a fault.
    let compare = StoryLine("why:    \(replay.start) --compare, beside the nearest run that does not fail")
    let stop = StoryLine("stop:   \(replay.start) --debug, in a debugger")
    return (isComparable ? [compare] : []) + [walk] + (picture?.lacksDebugger == true ? [] : [stop])
  }
}
