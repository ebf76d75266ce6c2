import Curriculum
import Decisions
import Foundation
import GradebookDatabase
import Intake
import Platform
import Settings
import Synchronization
import WorkshopAPI
import WorkshopDatabase

/// The class and the settings as the server last read them. Other commands and the instructor's editor change them while it runs.
final class Classroom: Sendable {
  struct State: Sendable {
    var open: OpenGradebook
    var students: [String: Student] = [:]
    /// Nil if the class has a roster.
    var roomCode: String?
    var catchUp: [String: Data] = [:]
    var updates: CourseUpdates = CourseUpdates(settings: nil, catchUp: [:])

    var settings: CourseSettings { open.settings.settings }

    /// The week or assignment with stages that has this name.
    func item(named name: String) -> GradeItem? {
      if let suite = open.suites.first(where: { $0.week == name }) { return open.item(for: suite) }
      return open.schedule.assignment(named: name).flatMap { $0.kind == .marked ? nil : $0 }
    }

    /// What an upload was sent for, also if its assignment has been renamed.
    func item(of upload: Upload) -> GradeItem? {
      item(named: upload.receipt.work) ?? upload.stage.flatMap(item)
    }
  }

  /// The most people that the room's code admits.
  private static let maxGuests: Int = 1_000

  let folder: WorkshopFolder
  let warnings: Warnings = Warnings()
  private let current: Mutex<State>
  /// Held while the class is read or changed, so that an older reading never replaces a newer one.
  private let updating: Mutex<Void> = Mutex(())

  var state: State { current.withLock { $0 } }
  var store: WorkshopStore { folder.store }

  init(_ open: OpenGradebook, in folder: WorkshopFolder) throws {
    self.folder = folder
    current = Mutex(State(open: open))
    try read()
  }

  /// Reads everything again. After a mistake in the settings, the previous ones stay in force.
  func refresh() {
    warnings.attempt(.classFiles) { try updating.withLock { _ in try read() } }
  }

  /// Adds a person who came with the room's code to the class.
  func admitGuest(named name: String) throws -> Participant {
    try updating.withLock { _ in
      let taken = Set(try store.participants().map(\.student))
      guard
        let id = (1...Self.maxGuests).dropFirst(taken.count).map({ "guest-\($0)" }).first(where: {
          !taken.contains($0)
        })
      else { throw Refusal.roomIsFull }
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
    warnings.attempt(
      .settings, "The previous settings stay in force, and nothing is graded until this is fixed."
    ) {
      new.open = try OpenGradebook(new.open.gradebook, suites: new.open.suites, warns: false)
    }
    let students = try new.open.gradebook.students()
    new.students = Dictionary(students.map { ($0.id, $0) }) { $1 }
    new.roomCode = try folder.updateCodes(of: students)
    let files = folder.catchUpFiles()
    new.updates = CourseUpdates(
      settings: new.open.settings.text.isEmpty ? nil : new.settings.publicText,
      catchUp: files == new.catchUp ? new.updates.catchUp : files.mapValues { SHA256.hexadecimal($0) })
    new.catchUp = files
    current.withLock { $0 = new }
  }
}
