import Foundation
import LinuxCalls

/// One processor for `lab` and the processes that it exchanges frames with, each of which waits for the other: to wake a
/// processor that sleeps takes many times longer than a handler.
public enum OneProcessor {
  /// The environment variable by which a program that starts several others at once tells each its number, from 0 on.
  public static let numberVariable = "LAB_WORKER"

  /// Several programs at once would all begin with the first processor. Who is told no number goes by its process id.
  private static let first =
    ProcessInfo.processInfo.environment[numberVariable].flatMap { Int($0) }
    ?? Int(ProcessInfo.processInfo.processIdentifier)

  /// The lowest number that none of this user's other processes has claimed on this machine. It is held until this one ends.
  package static func claimNumber() -> Int {
    let folder = "/var/tmp/lab-processors-\(geteuid())"
    FileSystem.makePrivateFolder(folder)
    guard (try? FileStatus(atPath: folder))?.isOwnFolder == true else { return first }
    for number in 0..<1_024 {
      let lock = open("\(folder)/\(number)", O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
      guard lock >= 0 else { break }
      if flock(lock, LOCK_EX | LOCK_NB) == 0 { return number }
      close(lock)
    }
    return first
  }

  /// Lets a process run wherever the calling thread may.
  package static func share(with process: ChildProcess) { lab_share_processors(process.pid) }

  /// Runs `body` on a thread that stays where it is, with whatever it starts. `number` tells one worker from another.
  /// Where the system does not allow that, it runs all the same.
  package static func keep<Result>(number: Int, _ body: () throws -> Result) rethrows -> Result {
    var before = lab_processors()
    let isKept = lab_keep_to_processor(UInt32(truncatingIfNeeded: first &+ number), &before) == 0
    defer { if isKept { _ = lab_use_processors(&before) } }
    return try body()
  }
}
