import Curriculum
import Decisions
import Foundation
import GradePolicy
import GradebookDatabase
import Grader
import Intake
import Platform
import Settings
import Synchronization
import WorkshopAPI

/// The class and the settings as the server last read them. Other commands and the instructor's editor change them while it runs.
final class Classroom: Sendable {
  struct State: Sendable {
    var open: OpenGradebook
    var version: ClassVersion
    /// The public digest of each assigned exercise that works.
    var exercises: [String: String] = [:]
    var students: [String: Student] = [:]
    /// By student.
    var extensions: [String: [Extension]] = [:]
    /// Nil if the class has a roster.
    var roomCode: String?
    /// The public part of `course.yaml`.
    var publicSettings: String?

    var settings: CourseSettings { open.settings.settings }

  }

  /// The most people that the room's code admits.
  private static let maxGuests: Int = 1_000

  let folder: WorkshopFolder
  let warnings: Warnings = Warnings()
  /// Signalled for each upload, because its sender waits for the intake.
  let arrivals: DispatchSemaphore = DispatchSemaphore(value: 0)
  /// By student, the stages in which their graded work has full points.
  let fullStages: Mutex<[String: Set<String>]> = Mutex([:])
  let provisionalResults = ProvisionalResults()
  let regrades = RegradeQueue()
  /// The time of the latest upload.
  let lastArrival: Mutex<Date?>
  private let host: GradingHost
  private let current: Mutex<State>
  /// Held while the class is read or changed, so that an older reading never replaces a newer one.
  private let updating: Mutex<Void> = Mutex(())

  var state: State { current.withLock { $0 } }
  var store: WorkshopStore { folder.store }

  init(_ open: OpenGradebook, in folder: WorkshopFolder, host: GradingHost) throws {
    self.host = host
    self.folder = folder
    lastArrival = Mutex(try folder.store.uploads().last?.receipt.received)
    current = Mutex(State(open: open, version: ClassVersion(of: open)))
    try read()
  }

  /// Reads everything again. After a mistake in the settings, the previous ones stay in force.
  func refresh() {
    warnings.attempt(.classFiles) { try updating.withLock { _ in try read() } }
  }

  /// The catch-up code is read for each request, so that it is offered as soon as `--hand-out` has ended.
  func updates(for student: String) -> CourseUpdates {
    let state = state
    var updates = CourseUpdates(
      settings: state.publicSettings, catchUp: folder.catchUpFiles().mapValues { SHA256.hexadecimal($0) })
    updates.exercises = state.exercises
    updates.dueMilliseconds = state.open.schedule.ownDues(by: state.extensions[student] ?? []).mapValues(
      \.milliseconds)
    return updates
  }

  /// Adds a person who came with the room's code to the class.
  func admitGuest(named name: String) throws -> Participant {
    try updating.withLock { _ in
      let taken = Set(try store.participants().map(\.student))
      let ids = (1...Self.maxGuests).dropFirst(try store.participantCount()).map {
        Student.guestPrefix + String($0)
      }
      guard let id = ids.first(where: { !taken.contains($0) }) else { throw Refusal.roomIsFull }
      try store.add(students: [id], areGuests: true)
      try state.open.gradebook.enrol([Student(id: id, name: name)])
      try read()
      guard let guest = try store.participants().first(where: { $0.student == id }) else {
        throw Refusal.cannotStore
      }
      return guest
    }
  }

  private func read() throws {
    var new = state
    let suites = host.currentSuites()
    let problems = host.exerciseProblems()
    warnings.attempt(
      .settings, "The previous settings stay in force, and nothing is graded until this is fixed."
    ) {
      new.open = try OpenGradebook(
        new.open.gradebook, suites: suites, warns: false, brokenExercises: Set(problems.keys))
    }
    warnings.attempt(.exercises, "That exercise is graded once this is fixed. Other work continues.") {
      // One that is not trusted loads from its manifest, and cannot run either.
      let listed = suites.compactMap(\.exercise).filter { new.settings.weeks[$0.name] != nil }
      let reasons = Set(problems.values).union(listed.compactMap(\.problem?.english))
      let lines = reasons.sorted() + [new.open.skippedWorkWarning].compactMap(\.self)
      if !reasons.isEmpty { throw LabError(lines.joined(separator: "\n")) }
    }
    new.version = ClassVersion(of: new.open)
    if new.version != state.version { warnings.removeThoseAboutChecks() }
    let assigned = new.open.suites.compactMap(\.exercise).filter {
      new.settings.weeks[$0.name] != nil && $0.problem == nil
    }
    new.exercises = Dictionary(assigned.map { ($0.name, $0.publicDigest) }) { $1 }
    let students = try new.open.gradebook.students()
    new.students = Dictionary(students.map { ($0.id, $0) }) { $1 }
    new.extensions = Dictionary(grouping: try new.open.gradebook.extensions(), by: \.student)
    new.roomCode = try folder.updateCodes(from: new.open.gradebook)
    // Participants keep the deadlines of an exercise while it is broken.
    if new.settings.skippedNames.isEmpty || new.publicSettings == nil {
      new.publicSettings = new.open.settings.text.isEmpty ? nil : try new.settings.publicText
    }
    let former = current.withLock { exchange(&$0, with: new) }
    // A new student may be the teammate that a held upload names.
    if !former.students.isEmpty, former.students != new.students {
      try store.requeue(heldUploads(), recordsAgain: true)
    }
  }
}
