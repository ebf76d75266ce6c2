import LabKit
import Runner

/// For each client, how many milliseconds it pauses before each of its requests.
struct PBFTWorkload {
  /// Three requests per client, without a pause.
  static let burst: PBFTWorkload = PBFTWorkload(pauses: [[0, 0, 0], [0, 0, 0]])
  static let singleRequest: PBFTWorkload = PBFTWorkload(pauses: [[0], []])

  let pauses: [[Int]]

  /// Lasts longer than any first timeout. The second client starts later, so that the two do not share a batch.
  static func steady(_ trial: Trial) -> PBFTWorkload {
    let offsets = [0, trial.choices.element(of: [15, 25, 25, 55])]
    return PBFTWorkload(pauses: offsets.map { [$0] + Array(repeating: 0, count: 39) })
  }

  /// Requests at random intervals. In half of the seeds, the second client sends only one.
  static func spread(_ trial: Trial, maxPauseMilliseconds: Int) -> PBFTWorkload {
    var random = trial.stream(for: "pauses")
    let counts = [4, random.element(of: [1, 3])]
    return PBFTWorkload(
      pauses: counts.map { [0] + (1..<$0).map { _ in random.next(in: 0...maxPauseMilliseconds) } })
  }

  /// An amount that no other request has. Clients and requests are counted from 1.
  func amount(client: Int, request: Int) -> Int {
    max(10, pauses.map(\.count).max() ?? 0) * client + request
  }
}
