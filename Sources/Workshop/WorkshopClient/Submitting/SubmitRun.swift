import Builds
import CourseFolder
import Curriculum
import Exercises
import Foundation
import Languages
import Platform
import Projects
import Settings
import StudentCommands
import Submissions
import TerminalOutput

/// Packs a student's work, builds it as the grader will, and hands it in.
package struct SubmitRun {
  /// How it has ended.
  package enum Ending {
    case done, didNotBuild
    /// It was packed, but runs differently in the grader's mode.
    case differsInGrading
  }

  let context: CommandContext
  private let week: String?
  private let assignment: String?
  /// Whether to read the archive back, and to run a few seeds as the grader will.
  package var check: Bool = false
  /// Whether to go on without building.
  package var force: Bool = false
  /// Whether to send it to the server that the course folder has joined.
  package var send: Bool = false

  /// Without a week or an assignment, it takes the week of the current folder.
  package init(context: CommandContext, week: String?, assignment: String?) {
    self.context = context
    self.week = week
    self.assignment = assignment
  }

  /// Packs the work, and sends it if that is wanted.
  package func perform() throws -> Ending {
    let course = try context.openCourse()
    try context.refuseInHunt()
    let membership = send ? try Membership(requiredOf: course) : nil
    // The assignments may have changed. If the server is down, sending says so.
    try? membership?.synchronize(suites: context.topics.suites)
    for warning in Membership(of: course)?.exerciseWarnings(among: context.topics.suites) ?? [] {
      Screen.warn(warning)
    }
    let settings = try settings(in: course)
    let isProject = try assignment == nil && context.project(in: course, named: week) != nil
    guard !isProject || !send else { throw UsageError("the server grades no projects. Leave out --send") }
    var item = isProject ? nil : try chosenAssignment(settings.schedule)
    let isPlain = week == nil && item == nil
    if isPlain {
      try requireOneWeek(in: course, settings)
      item = try membership?.defaultAssignment(
        in: context.suite(in: course, named: nil).week, of: settings.schedule)
    }
    let suites =
      try item?.weeks.map { try context.suite(in: course, named: $0) } ?? [
        context.suite(in: course, named: week)
      ]
    if let suite = suites.first(where: { $0.language.id == ProgrammingLanguages.other.id }) {
      let refusal = SubmissionRefusal.otherLanguage(script: suite.language.layout.manifest)
      throw UsageError(refusal.text(about: "\(suite.week)/") + "\nNothing was packed.")
    }
    for suite in suites { course.warnIfInCopy(of: suite, from: CurrentProcess.folder) }
    let name = item?.name ?? suites[0].week
    let form = FormCheck(
      course: course, work: name + (send ? " --send" : ""),
      asksForTeam: (item?.rules ?? settings.settings.rules(of: name)).allowsTeams,
      student: Membership(of: course)?.admission.student)
    for suite in suites { try form.askForMissingAnswers(of: suite) }
    // Every week is tried, so that the student sees all that is missing at once.
    let results = suites.map { suite in Result { try pack(suite, for: item, in: course, form) } }
    let problems = results.compactMap {
      if case .failure(let error as UsageError) = $0 { error.text } else { nil }
    }
    guard problems.isEmpty else { throw UsageError(problems.joined(by: "\n")) }
    let packed = try results.map { try $0.get() }
    var programs: [String] = []
    for (suite, packed) in zip(suites, packed) where !force {
      guard let program = try build(packed.sources, of: suite, for: name, in: course) else {
        return .didNotBuild
      }
      programs.append(program)
    }
    let archive = course.folder.appendingPathComponent("\(name)-submission.tar.gz")
    do { try PackedSubmission.archive(of: packed).writePrivately(to: archive) } catch {
      throw NotWritable(path: archive.path, reason: Text(verbatim: error.localizedDescription))
    }
    course.ignoreInGit("*-submission.tar.gz")
    func versions(of suite: Suite) -> VersionCheck {
      VersionCheck(suite, in: course, graderVersions: settings.settings.graderVersions)
    }
    for (suite, packed) in zip(suites, packed) {
      if suites.count > 1 { Screen.say("\n" + Screen.paint(Text(verbatim: suite.week + "/"), .bold)) }
      for line in try Self.lines(packed, suite, in: course.folder(of: suite)) { Screen.say(line) }
      if check { try checkArchive(archive, packed.sources.digest, suite, versions(of: suite)) }
    }
    if let item {
      Screen.say("\nGraded in \(item.name): \(item.stages.joined(separator: ", "))")
    } else {
      Screen.say()
    }
    for (suite, program) in zip(suites, programs) where !isProject {
      for stage in suite.stages where item?.stages.contains(stage.id) ?? true {
        Screen.say(StageTrial.line(for: stage, program: program))
      }
    }
    if let membership {
      try membership.handIn(archive, for: name, builds: !force, in: settings.schedule)
      if isPlain, let item { sayOtherAssignments(than: item, in: settings.schedule) }
    } else {
      Screen.say("\nHand in this file: \(archive.path)")
      if !isProject, Membership(of: course) != nil {
        Screen.say("Nothing was sent. To send it: lab submit \(name) --send")
      }
    }
    for (suite, packed) in zip(suites, packed) where !isProject {
      settings.warnUnlessAccepted(suite.written(in: packed.sources.language))
      for warning in versions(of: suite).warnings() + course.fixedFileWarnings(of: suite) {
        Screen.warn(warning)
      }
      warnOfUnprovenStages(of: suite, for: item, in: course, settings)
      let provided = packed.sources.providedStages.filter { item?.stages.contains($0) ?? true }
      if !provided.isEmpty {
        Screen.warn(
          "This file earns no points for \(provided.joined(separator: ", ")), because that is catch-up code.")
      }
    }
    if item == nil, let next = settings.nextAssignment(with: name), next.weeks.count > 1 {
      Screen.warn("\(next.name) has stages of other topics too. To pack all of it: lab submit \(next.name)")
    }
    // Last, because it takes a while, and a deadline may be near.
    for (suite, program) in zip(suites, programs) where check && !isProject {
      guard try agreesWithGrader(program, of: suite, for: item, in: course) else { return .differsInGrading }
    }
    return .done
  }

  /// Builds the sources with the course's own files, and returns the program. Nil after it has shown why they do not build.
  private func build(_ sources: GradedSources, of suite: Suite, for work: String, in course: Course) throws
    -> String?
  {
    let stop: Text =
      send
      ? "Nothing was sent. To send it anyway: lab submit \(work) --send --force"
      : "Nothing was packed. To pack it anyway: lab submit \(work) --force"
    let progress = ProgressLine()
    progress.begin("building it as the grader will")
    do {
      defer { progress.erase() }
      try suite.requireRunnable()
      let graded = try GradedPackage.write(
        sources.files, for: suite, to: course.hidden.appendingPathComponent("check"))
      return try WeekBuild(suite.written(in: sources.language), in: graded).build()
    } catch let failure as BuildFailure {
      Screen.complain("\(suite.week) does not build:")
      Screen.note(failure.text + "\n" + stop)
      return nil
    } catch {
      throw UsageError(Text(describing: error) + "\n" + stop)
    }
  }

  private func agreesWithGrader(_ program: String, of suite: Suite, for item: GradeItem?, in course: Course)
    throws -> Bool
  {
    // Only in an exercise does the grader replace files of the student's module.
    let own = suite.exercise == nil ? program : try WeekBuild(suite, in: course).build()
    let trial = GraderTrial(
      of: suite.stages.filter { item?.stages.contains($0.id) ?? true }, own: own, graded: program)
    for line in trial.lines { Screen.say(line) }
    return trial.agrees
  }

  private func sayOtherAssignments(than item: GradeItem, in schedule: Schedule) {
    let others = schedule.assignmentsWithPoints.filter {
      $0 != item && $0.weeks.contains(where: item.weeks.contains)
    }
    guard !others.isEmpty else { return }
    Screen.say(
      "This does not count for \(others.map(\.name).joined(separator: ", "))."
    )
  }

  /// A mistake in the settings must not keep a student from packing a week.
  private func settings(in course: Course) throws -> StudentSettings {
    do { return try StudentSettings(in: course, suites: context.topics.suites) } catch let error
      as SettingsError
    {
      guard assignment == nil, week.map({ (try? context.topics.suite($0)) != nil }) ?? true else {
        throw error
      }
      Screen.warn("\(error)")
      return StudentSettings(defaultsFor: context.topics.suites)
    }
  }

  /// The assignment that was named; nil if a week is meant.
  private func chosenAssignment(_ schedule: Schedule) throws -> GradeItem? {
    guard assignment == nil || week == nil else { throw UsageError("give either a topic or --assignment") }
    guard let word = assignment ?? week else { return nil }
    let names = schedule.assignmentsWithPoints.filter { $0.kind != .marked }.map(\.name)
    guard let item = schedule.assignment(named: word) else {
      let isWeek =
        (try? context.topics.suite(word)) != nil
        || schedule.assignments.allSatisfy { $0.scope.assignment == nil }
      if assignment == nil, isWeek { return nil }
      throw UsageError("there is no assignment \"\(word)\". The course has: \(names.joined(separator: ", "))")
    }
    guard item.kind != .marked else {
      throw UsageError("\(item.name) has no stages, so there is no code to pack")
    }
    return item
  }

  private func pack(_ suite: Suite, for item: GradeItem?, in course: Course, _ form: FormCheck) throws
    -> PackedSubmission
  {
    do {
      var reader = SubmissionReader()
      reader.readsCodeAlone = true
      let submitted = try reader.read(course.folder(of: suite).path)
      try form.require(in: submitted, of: suite)
      return try PackedSubmission(submitted, of: suite, for: item?.scope)
    } catch let refusal as SubmissionRefusal {
      throw UsageError(refusal.text(about: "\(suite.week)/") + "\nNothing was packed.")
    }
  }

  /// Throws if several weeks are started, and the current folder is none of them: nobody hands in the wrong one by chance.
  private func requireOneWeek(in course: Course, _ settings: StudentSettings) throws {
    let weeks = context.startedSuites(in: course)
    // Everyone has started the introduction, and a later week is what they hand in.
    let started =
      ((weeks.count > 1 ? weeks.filter { $0.kind != .introduction } : weeks) + ProjectFolder.all(in: course))
      .map(\.week)
    guard started.count > 1, CurrentProcess.folder.standardizedFileURL == course.folder.standardizedFileURL
    else {
      return
    }
    let next = [settings.nextAssignment()?.name].compactMap { $0 }.filter { !started.contains($0) }
    let choices = (next + started).map { $0 + (send ? " --send" : "") }
    let others: [Text] = choices.dropFirst().map { ", or: lab submit \($0)" }
    throw UsageError("which topic? Type: lab submit \(choices[0])" + others.joined(by: ""))
  }
}
