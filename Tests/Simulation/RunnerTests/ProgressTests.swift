import LabKit
import Runner
import Testing

@Suite("What is waited for")
struct ProgressTests {
  private struct NoProgress: Error {}

  /// Whether what failed to come is demanded whatever a scenario did before.
  private func isDemanded(
    leavingOut steps: Set<Int> = [], after before: (Trial) throws -> Void,
    while body: (Trial) throws -> Void = { try $0.advance(milliseconds: 100) }
  ) throws -> Bool {
    var alterations = Alterations()
    alterations.leftOut = steps
    let trial = Trial.ofToys(alterations: alterations)
    trial.boot(trial.nodes)
    try before(trial)
    #expect(throws: NoProgress.self) {
      try trial.awaitingProgress {
        try body(trial)
        throw NoProgress()
      }
    }
    return trial.isUnconditional
  }

  @Test("progress is demanded of a smaller run if all was whole for as long as it was waited for")
  func whole() throws {
    #expect(try isDemanded { _ in })
    #expect(
      try isDemanded { trial in
        trial.isolate([1])
        trial.crash(2)
        trial.command(.pause(node: 3))
        trial.command(.setClock(node: 3, driftPartsPerMillion: 10, wallOffsetMicroseconds: 0))
        trial.setAllLinks(LinkProfile(lossPartsPerMillion: 1_000))
        try trial.advance(milliseconds: 50)
        trial.heal()
        trial.boot(2)
        trial.command(.resume(node: 3))
        trial.command(.setClock(node: 3, driftPartsPerMillion: 0, wallOffsetMicroseconds: 0))
        trial.setAllLinks(LinkProfile())
      })
  }

  @Test(
    "nothing is demanded while anything is broken",
    arguments: [
      .cut(from: 1, to: 2, true), .crash(node: 2), .pause(node: 2),
      .setClock(node: 2, driftPartsPerMillion: 0, wallOffsetMicroseconds: 5),
      .setLink(from: 1, to: 2, LinkProfile(lossPartsPerMillion: 1_000)),
    ] as [WorldCommand])
  func broken(_ fault: WorldCommand) throws {
    #expect(
      try !isDemanded { trial in
        try trial.advance(milliseconds: 10)
        trial.command(fault)
      })
    // Nor if it was mended in the meantime.
    #expect(
      try !isDemanded(
        after: { try $0.advance(milliseconds: 10) },
        while: { trial in
          trial.crash(1)
          try trial.advance(milliseconds: 10)
          trial.boot(1)
          try trial.advance(milliseconds: 10)
        }))
  }

  @Test("nothing is demanded of a run that leaves out what it takes")
  func ownSteps() throws {
    // The boots of three nodes are the first steps; the request is the fourth.
    func ask(_ trial: Trial) throws {
      _ = trial.request(RaftRequest.propose(Command(id: 1, payload: [])), to: 1)
      try trial.advance(milliseconds: 100)
    }
    #expect(try isDemanded(after: { _ in }, while: ask))
    #expect(try !isDemanded(leavingOut: [3], after: { _ in }, while: ask))
    #expect(try !isDemanded(leavingOut: [2]) { _ in })
  }
}
