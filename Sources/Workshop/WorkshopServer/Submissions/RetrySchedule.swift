import Foundation
import Synchronization

/// Gives each job to one worker at a time, and delays it after an error.
final class RetrySchedule<ID: Hashable & Sendable>: Sendable {
  private enum State {
    case running
    case failed(at: Date, under: ClassVersion)
  }

  private static var retrySeconds: TimeInterval { 30 }

  private let states: Mutex<[ID: State]> = Mutex([:])

  /// Runs a step on the first job that is free, and returns whether there was one.
  ///
  /// - Parameters:
  ///   - version: A job that failed under another one is free at once, because the edit may be the repair.
  ///   - step: Returns false if it must be tried again later.
  func work<Job: Sendable>(
    onFirstOf jobs: [Job], id: (Job) -> ID, under version: ClassVersion,
    where isReady: (Job) throws -> Bool = { _ in true }, _ step: (Job) -> Bool
  ) throws -> Bool {
    let chosen = try states.withLock { states in
      let job = try jobs.first { try Self.isFree(states[id($0)], under: version) && isReady($0) }
      if let job { states[id(job)] = .running }
      return job
    }
    guard let chosen else { return false }
    let succeeded = step(chosen)
    states.withLock { $0[id(chosen)] = succeeded ? nil : .failed(at: Date(), under: version) }
    return true
  }

  private static func isFree(_ state: State?, under version: ClassVersion) -> Bool {
    switch state {
    case nil: true
    case .running: false
    case .failed(let time, let former): former != version || time + retrySeconds < Date()
    }
  }
}
