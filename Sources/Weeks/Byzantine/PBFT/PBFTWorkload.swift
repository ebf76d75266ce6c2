import LabKit
import Runner
import Workloads

/// For each client, how many milliseconds it pauses before each of its requests.
struct PBFTWorkload {
  /// A new view orders the whole log again at once, so a much longer one would look like a message storm.
  static let maxHistory: Int = 140
  static let singleRequest: PBFTWorkload = PBFTWorkload(pauses: [[0], []])

  let pauses: [[Int]]
  /// The amounts that the requests take in turn; nil for a different positive amount in each.
  private var amounts: [Int]?

  var requestCount: Int { pauses.reduce(0) { $0 + $1.count } }

  init(pauses: [[Int]]) { self.pauses = pauses }

  /// Two clients with three requests each. A full seed draws the number of clients and requests, their pauses and amounts.
  ///
  /// - Parameter history: How many more requests the first client sends first, without a pause.
  static func drawn(_ trial: Trial, history: Int = 0, allowsPauses: Bool = true) -> PBFTWorkload {
    let swarm = Swarm(trial)
    var random = trial.stream(for: "pauses")
    // With more than nine requests, sequence numbers that are sorted as text are out of order.
    var counts =
      swarm.shapeHas("twelve-requests", oneIn: 8)
      ? [11, 1] : swarm.shape("requests", [3, 3], or: [1, 0], [0, 2], [2, 2], [3, 1])
    let idleClients = trial.nodes.count - trial.firstMembers - counts.count
    counts += Array(repeating: 3, count: swarm.shape("more-clients", 0, in: 0...idleClients))
    let maxPause = allowsPauses ? swarm.shape("pause", 0, or: 0, 30, 1_200) : 0
    var pauses = counts.map { (0..<$0).map { $0 == 0 ? 0 : random.next(in: 0...maxPause) } }
    pauses[0].insert(contentsOf: Array(repeating: 0, count: history), at: 0)
    var workload = PBFTWorkload(pauses: pauses)
    workload.amounts = swarm.shape("amounts", nil, or: nil, [7], [0, 5, -5], [-3, 1 << 40, 0, 0])
    return workload
  }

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

  /// The amount of a request. Clients and requests are counted from 1.
  func amount(client: Int, request: Int) -> Int {
    if let amounts { return amounts[(client + request) % amounts.count] }
    return max(10, pauses.map(\.count).max() ?? 0) * client + request
  }
}
