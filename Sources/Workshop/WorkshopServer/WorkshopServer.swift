import Decisions
import Foundation
import GradebookDatabase
import Grader
import HTTPSupport
import Localization
import Platform
import WorkshopAPI

/// `lab serve`: answers participants and the board, and grades what is sent.
package struct WorkshopServer {
  /// How to run it.
  package struct Options: Sendable {
    /// The address to listen on.
    package let host: String
    /// The port; 0 lets the system choose one.
    package let port: Int
    /// How many submissions are graded at once. With 0, they are only recorded.
    package let jobs: Int
    /// Whether submissions run in the sandbox.
    package let isSandboxed: Bool
    /// The code of the board's language.
    package let language: String

    /// Creates the options.
    package init(host: String, port: Int, jobs: Int, isSandboxed: Bool, language: String) {
      (self.host, self.port, self.jobs) = (host, port, jobs)
      (self.isSandboxed, self.language) = (isSandboxed, language)
    }
  }

  private let classroom: Classroom
  private let queue: GradingQueue
  private let listener: WebListener

  /// The port that it listens on.
  package var port: Int? { listener.port }

  /// The code for everyone; nil if the class has a roster.
  package var roomCode: String? { classroom.state.roomCode }

  /// Starts listening. Throws if the port is taken, or another server uses the folder.
  package init(_ open: OpenGradebook, in folder: WorkshopFolder, options: Options, host: GradingHost) throws {
    // The lock is held until the process ends.
    guard try folder.lock() != nil else {
      throw UsageError(
        "lab serve is already running for \(open.gradebook.file). Use that one, or stop it first")
    }
    try Reconciliation(of: folder, with: open).repair()
    classroom = try Classroom(open, in: folder, host: host)
    queue = GradingQueue(classroom, host: host, jobs: options.jobs, isSandboxed: options.isSandboxed)
    let router = try Router(classroom, gradesUploads: options.jobs > 0, language: options.language)
    do {
      listener = try WebServer(
        timeoutSeconds: WorkshopProtocol.uploadSeconds, onOversized: router.noteOversized
      ).listen(
        on: .port(host: options.host, options.port)
      ) {
        await router.answer($0)
      }
    } catch {
      throw UsageError(
        "cannot listen on \(options.host), port \(options.port): \(error). Choose another with --port or --host"
      )
    }
    Interrupt.catchAll()
    open.gradebook.finishWritesOnInterrupt()
    try queue.reconcile()
  }

  /// Grades, and follows changes to the class and the settings, until the process ends.
  ///
  /// - Throws: A `UsageError` if the gradebook is replaced, because further work would be recorded in the deleted file.
  package func run() throws -> Never {
    queue.start()
    let gradebook = classroom.state.open.gradebook
    func inode() -> UInt64? {
      FileSystem.realPath(gradebook.file).flatMap {
        try? FileManager.default.attributesOfItem(atPath: $0)[.systemFileNumber] as? UInt64
      }
    }
    let original = inode()
    var review = GradebookReview(classroom, isGrading: queue.jobs > 0)
    while inode() == original {
      classroom.refresh()
      classroom.warnings.attempt(.review) { try review.update() }
      Thread.sleep(forTimeInterval: 1)
    }
    throw UsageError(
      "\(gradebook.file) was moved or replaced. Start lab serve again, which records the uploads that it lacks"
    )
  }
}
