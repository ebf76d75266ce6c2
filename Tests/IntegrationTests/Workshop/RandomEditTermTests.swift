import Foundation
import LabKit
import TestSupport
import Testing

/// The random term for an exercise. Unlike `RandomTerm`, it runs the real grader, because its edits change what that does.
@Suite(.needsSandbox)
struct RandomEditTermTests {
  private enum Edit: CaseIterable {
    case points, check, scenario, privateScenario, contract, scenarioName, stageName, exerciseName
  }

  private enum Event {
    case upload(String, EditedClass.Code)
    case decision(String)
    case edit(Edit)
  }

  /// Every kind of edit, at random moments among uploads and decisions.
  private func events(_ random: inout RandomStream) -> [Event] {
    let uploads = (0..<6).map { _ in
      Event.upload(random.element(of: EditedClass.students), random.element(of: EditedClass.Code.allCases))
    }
    let decisions = [
      "adjust ana hw1 -1", random.element(of: ["set ben hw1 7", "excuse ben hw1", "adjust all hw1 2"]),
    ]
    return [.upload("ana", .largeIDs)]
      + random.shuffled(uploads + decisions.map(Event.decision) + Edit.allCases.map(Event.edit))
  }

  private func apply(_ edit: Edit, to course: EditedClass) throws {
    func rename(_ arguments: String) throws {
      try course.run("lab gradebook rename \(arguments) --reason why")
    }
    switch edit {
    case .points: try course.edit("s/points=4/points=14/")
    case .check: try course.toggleWrongCheck()
    case .scenario: try course.addScenario("more")
    case .privateScenario: try course.addScenario("secret", to: "private_checks.py")
    case .contract: try course.editContract("s/id: int/&\\n    note: str = \"\"/")
    case .scenarioName:
      try course.edit("s/\\.crashes/.restarts/")
      try rename("--scenario \(course.stage).crashes \(course.stage).restarts")
    case .stageName:
      try course.renameStage(to: "IDS")
      try rename("--stage IA IDS")
    case .exerciseName:
      try course.renameExercise(to: "tickets")
      try rename("--exercise ids tickets")
    }
  }

  /// Settles the set grades and adjustments that a new maximum holds, with the same points.
  private func decideAgain(_ history: ArraySlice<Event>, in course: EditedClass) throws {
    var sums: [String: Int] = [:]
    for case .decision(let command) in history {
      let words = command.components(separatedBy: " ")
      if words[0] == "set" { try course.run("lab gradebook \(command) --reason again") }
      guard words[0] == "adjust" else { continue }
      for student in words[1] == "all" ? EditedClass.students : [words[1]] {
        sums[student, default: 0] += try #require(Int(words[3]))
      }
    }
    for (student, sum) in sums {
      try course.run("lab gradebook adjust \(student) hw1 \(sum) --replace --reason again")
    }
  }

  /// The grades of a new gradebook, with a copy of today's exercise and the same work written for it.
  private func freshGrades(like course: EditedClass, after events: [Event]) throws -> [String: String] {
    let fresh = try EditedClass()
    try course.run(
      "rm -r \(fresh.term.path("exercises")) && cp -R exercises course.yaml \(fresh.term.folder.path)")
    var folders: [String] = []
    for (step, event) in events.enumerated() {
      switch event {
      case .upload(let student, let code):
        try fresh.term.write(course.archive(code, note: "\(step)"), to: "in\(step)/\(student).tar.gz")
        try fresh.run("touch -d '2020-01-01 12:\(10 + step)' in\(step)/*")
        folders.append("in\(step)")
      case .decision(let words): try fresh.run("lab gradebook \(words) --reason why")
      case .edit: break
      }
    }
    try fresh.run(EditedClass.grade + " --trust --file-times " + folders.joined(separator: " "))
    return try fresh.grades()
  }

  /// One term for each value of `counts`, unless `LAB_TERMS` asks for more.
  @Test(arguments: 1...(ProcessInfo.processInfo.environment["LAB_TERMS"].flatMap(UInt64.init) ?? 2))
  func `Each exported grade is that of a fresh gradebook, or is marked`(seed: UInt64) throws {
    var random = RandomStream(seed: seed)
    let settings = "counts: " + (seed.isMultiple(of: 2) ? "latest" : "best")
    let files = try EditedClass(settings: settings)
    let served = try EditedClass(settings: settings)
    let workshop = try served.serve()
    let events = events(&random)
    func isIdle() throws -> Bool {
      try workshop.client.send(.board, token: workshop.boardToken).json["ungraded"] as? Int == 0
    }
    func compare(after history: [Event], allowsOutdated: Bool) throws {
      let exports = try [files.grades(), served.grades()]
      let fresh = try freshGrades(like: files, after: history)
      for grades in exports {
        try #require(grades.keys.sorted() == fresh.keys.sorted())
        for (student, grade) in grades {
          // Code for an earlier contract that earns nothing is held.
          let isMarked = allowsOutdated && ["waiting*", "held", "held*"].contains(grade)
          try #require(
            grade == fresh[student] || isMarked, "seed \(seed): \(exports), fresh: \(fresh), after \(history)"
          )
        }
      }
    }
    for (step, event) in events.enumerated() {
      switch event {
      case .upload(let student, let code):
        try files.term.write(files.archive(code, note: "\(step)"), to: "in\(step)/\(student).tar.gz")
        try files.run(EditedClass.grade + " in\(step) --received '2020-01-01 12:\(10 + step)'")
        try served.send(code, from: student, note: "\(step)", to: workshop)
        try #require(try served.wait(until: isIdle), "\(workshop.process.errorsSoFar)")
      case .decision(let words):
        for course in [files, served] { try course.run("lab gradebook \(words) --reason why") }
      case .edit(let edit):
        for course in [files, served] {
          try apply(edit, to: course)
          if [.points, .scenario].contains(edit) { try decideAgain(events[..<step], in: course) }
        }
      }
      if random.chance(partsPerMillion: 250_000) {
        try compare(after: Array(events[...step]), allowsOutdated: true)
      }
    }
    try files.run(EditedClass.grade + " in0")
    try #require(
      try served.wait { try isIdle() && !served.grades().values.contains("waiting*") },
      "\(workshop.process.errorsSoFar)")
    for course in [files, served] {
      for student in EditedClass.students {
        try course.run("lab gradebook accept \(student) hw1 --reason why")
      }
    }
    try compare(after: events, allowsOutdated: false)
  }
}
