import Builds
import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import ProgressDatabase
import Runner
import Submissions
import TerminalOutput
import TestReports

extension Hunt {
  /// How many changes are built, at most, until the stage catches one.
  package static let maxTries: Int = 40

  /// Copies the student's code, plants a bug that a stage catches, and shows its failure.
  package static func start(_ stage: Stage, of suite: Suite, in owner: Course, seed: UInt64) throws {
    let histories = try ProgressStore(file: owner.database).scenarioHistories(week: suite.week)
    let present = ResultKey(presentOf: suite, in: owner)
    let verdicts = stage.scenarios.map { ScenarioStatus($0, histories: histories, present: present) }
    guard verdicts.allSatisfy({ $0?.outcome == .passed }) else {
      throw UsageError("a hunt starts from code that passes its stage. First pass: lab test \(stage.id)")
    }
    let earlier = all(of: owner)
    var number = 1
    func isTaken(_ name: String) -> Bool {
      earlier.contains { $0.name == name }
        || FileManager.default.fileExists(atPath: Self.course(named: name, of: owner).folder.path)
    }
    while isTaken("\(stage.id)-\(number)") { number += 1 }
    let name = "\(stage.id)-\(number)"
    let (course, screen) = (Self.course(named: name, of: owner), TestScreen())
    @Sendable func discard() {
      if !all(of: owner).contains(where: { $0.name == name }) {
        try? FileManager.default.removeItem(at: course.folder)
      }
    }
    Interrupt.beforeEnding {
      screen.progress.erase()
      discard()
    }
    defer { discard() }
    screen.progress.begin("looking for a bug that \(stage.id) catches")
    defer { screen.progress.erase() }
    try copy(suite, from: owner, to: course, for: stage)
    let bug = try plant(in: course, stage, of: suite, seed: seed, unlike: earlier.map(\.record.mutation))
    let record = Record(
      week: suite.week, stage: stage.id, mutation: bug.mutation, function: bug.function,
      scenario: bug.run.scenario.id, seed: bug.run.seed,
      createdMilliseconds: Int(Date().timeIntervalSince1970 * 1_000))
    let hunt = Hunt(name: name, owner: owner, record: record)
    try hunt.save()
    screen.say(
      "Hunt \(name): \(hunt.displayPath()) is a copy of your code with one bug. Your own code and points stay as they are."
    )
    var run = TestRun(course: course, suite: suite)
    (run.names, run.baseSeed, run.seeds) = ([record.scenario], record.seed, 1)
    _ = try run.perform(on: screen)
  }

  private static func copy(_ suite: Suite, from owner: Course, to course: Course, for stage: Stage) throws {
    let layout = suite.language.layout
    try course.create()
    let note: Text =
      "This folder is a bug hunt: a copy of your code with one deliberate bug, which lab test \(stage.id) finds. It is never graded, and you may delete it."
    try Data((note.localized + "\n").utf8).write(
      to: course.folder.appendingPathComponent(PracticeCopy.markerName))
    _ = try Course.start(suite, in: course.folder, language: owner.language)
    try Data("*\n".utf8).write(to: course.folder.appendingPathComponent(".gitignore"))
    func code(in week: URL) throws -> [String] {
      try SourceFiles.all(in: week).filter { $0.hasSuffix(layout.sourceSuffix) || $0 == layout.manifest }
    }
    let (source, target) = (owner.folder(of: suite), course.folder(of: suite))
    for path in try code(in: target) {
      try FileManager.default.removeItem(at: target.appendingPathComponent(path))
    }
    for path in try code(in: source) {
      let file = target.appendingPathComponent(path)
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data(contentsOf: source.appendingPathComponent(path)).write(to: file)
    }
  }

  private static func plant(
    in course: Course, _ stage: Stage, of suite: Suite, seed: UInt64, unlike earlier: [Mutation]
  )
    throws -> PlantedBug
  {
    let builder = try MutantBuilder(suite, in: course, isSandboxed: false)
    let sample = StageSample(stage, of: suite, runner: try builder.runner(with: nil), seed: seed)
    guard !sample.runs.isEmpty else {
      throw UsageError(
        "\(stage.id) has no short run that your code passes now, so there is nothing to hunt in. Try: lab test \(stage.id)"
      )
    }
    let fresh = try builder.mutations().filter { mutation in
      !earlier.contains { $0.path == mutation.path && $0.original == mutation.original }
    }
    var search = BugSearch(fresh, with: builder, on: sample, seed: seed)
    guard let found = try search.next(upTo: maxTries) else {
      throw UsageError(
        "\(stage.id) caught none of \(search.tries) new changes to your code. Try again, or with another stage."
      )
    }
    // Else an editor would list the changed file as the newest.
    for path in builder.sources.keys {
      FileSystem.touch(course.folder(of: suite).appendingPathComponent(path).path)
    }
    return found.bug
  }
}
