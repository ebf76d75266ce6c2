import ArgumentParser
import CourseFolder
import Curriculum
import Distribution
import Exercises
import Foundation
import Intake
import Languages
import Platform
import Rosters
import Settings
import TerminalOutput

/// The options of `lab package` for a shared server.
struct SharedServerOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Write a folder that sets up JupyterHub for the class on a Debian machine. See: lab read shared-server",
      valueName: "folder"), completion: .directory)
  var server: String?
  @Option(
    help: ArgumentHelp(
      "The address of lab serve as seen from that machine. By default, \(ServerClass.defaultJoinURL).",
      valueName: "url"))
  var joinUrl: String?

  func validate() throws {
    if server == nil, joinUrl != nil { throw ValidationError("--join-url needs --server") }
  }
}

extension PackageCommand {
  func writeServer(to path: String) throws {
    let language = try Lab.language(language) ?? .english
    let folder = try ServerFolder(at: path)
    let participants = try IssuedCode.all(inFile: IssuedCode.fileName)
    let course = try readSettings()
    let weeks = try firstWeeks(of: course ?? CourseSettings())
    let serverClass = try ServerClass(
      joinURL: shared.joinUrl ?? ServerClass.defaultJoinURL, language: language.rawValue,
      weeks: weeks.map { ServerClass.Week($0.week, programmingLanguage: $0.language.id) },
      participants: participants.map { ServerClass.Participant(id: $0.id, code: $0.code) })
    let archive = try archive(with: course)
    try packing(path) { try folder.write(serverClass, archive: archive) }

    let count = participants.count == 1 ? "1 participant" : "\(participants.count) participants"
    Screen.say("Wrote \(path), for \(count). It contains their join codes, so keep it private.")
    let started = weeks.map { "\($0.week) in \($0.language.name)" }.joined(separator: " and ")
    Screen.say("Each course folder starts with \(started).")
    if course == nil { Screen.say("There is no \(settingsPath) here, so students will see no due dates.") }
    try reportExercises(under: course)
    let script = (path as NSString).appendingPathComponent("setup")
    Screen.say("Copy the folder to a Debian 13 machine, and run there: sudo \(script.asShellWord)")
  }

  /// The introduction and the week that is due first, each in the programming language that participants begin with.
  private func firstWeeks(of settings: CourseSettings) throws -> [Suite] {
    let first = assignedWeeks(of: settings).first { $0.kind != .introduction }
    let weeks =
      settings.units(among: Lab.topics.suites).filter { $0.kind == .introduction }
      + [first].compactMap(\.self)
    let preferred = programming.language ?? weeks.last.flatMap { settings.languages(of: $0).first }
    return try weeks.map { suite in
      let accepted = settings.languages(of: suite)
      if let language = accepted.first(where: { $0.id == preferred?.id }) {
        return suite.written(in: language)
      }
      if let language = programming.language {
        throw UsageError(
          "--\(language.id): \(settingsPath) does not accept \(suite.week) in \(language.name)")
      }
      return suite.written(in: accepted[0])
    }
  }
}
