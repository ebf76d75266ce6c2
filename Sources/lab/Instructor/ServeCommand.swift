import ArgumentParser
import CourseFolder
import Curriculum
import Decisions
import Foundation
import GradePolicy
import GradebookDatabase
import Grader
import Languages
import Localization
import Platform
import Settings
import Submissions
import TerminalOutput
import WorkshopServer

struct ServeCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "serve", abstract: "Run a workshop: see who is stuck, and receive and grade submissions.",
    discussion: """
      lab serve --roster class.csv
      lab serve --hand-out 1A
      lab serve --new-code 20260001

      Run it beside the gradebook and course.yaml. It prints the board's address, and writes join-codes.csv. \
      Without a roster, there is one code for the room. Changes to the roster and the settings apply while it runs, \
      and after a restart it continues where it was. See: lab read workshop
      """)

  @Option(
    help: ArgumentHelp(
      "Students to add to the class: a CSV or xlsx table with ids and names.", valueName: "table"))
  var roster: [String] = []
  @Option(help: "The port. With 0, a free one is chosen.") var port: Int = 8_700
  @Option(
    help: ArgumentHelp("The address to listen on. 0.0.0.0 admits other machines.", valueName: "address"))
  var host: String = "127.0.0.1"
  @Option(help: "The board's language: en or ko.") var language: String?
  @Option(help: "How many submissions to grade in parallel. By default, one per core. With 0, use lab grade.")
  var jobs: Int?
  @Flag(help: "Grade without a sandbox. Use this only for code that you trust.") var unsandboxed: Bool = false
  @OptionGroup var options: GradebookOptions
  @Option(
    help: ArgumentHelp("Send everyone the catch-up code up to this stage, and exit.", valueName: "stage"))
  var handOut: String?
  @Flag(help: "With --hand-out: even if these stages are not due yet.") var early: Bool = false
  @Option(
    help: ArgumentHelp("Replace a student's code, which ends their access, and exit.", valueName: "student"))
  var newCode: String?
  @Flag(help: "Replace the addresses of the board and the projector, and the room's code, and exit.")
  var newAddresses: Bool = false

  func validate() throws {
    guard (0...65_535).contains(port) else {
      throw ValidationError("--port must be from 0 to 65535, not \(port)")
    }
    if let jobs, !(0...1_024).contains(jobs) {
      throw ValidationError("--jobs must be from 0 to 1024, not \(jobs)")
    }
  }

  func run() throws {
    let language = try Lab.language(language) ?? .english
    let rosters = try roster.map(RosterFile.init)
    let isChange = handOut != nil || newCode != nil || newAddresses
    if isChange, !FileManager.default.fileExists(atPath: options.file) {
      throw UsageError("there is no \(options.file) here. Run this in the folder in which lab serve runs")
    }
    if !isChange, !unsandboxed, jobs != 0 { try GradingRun.requireSandbox() }
    let open = try OpenGradebook(Gradebook(file: options.file))
    let folder = try WorkshopFolder(beside: open.gradebook)
    for roster in rosters {
      guard roster.path.absolutePath != folder.codesFile.absolutePath else {
        throw UsageError("lab serve writes \(roster.path) itself. Give your roster another name")
      }
      for line in try open.enrol(roster) { Screen.note(Text(verbatim: Screen.harmless(line))) }
    }
    guard isChange else { return try serve(open, folder, in: language) }
    if let handOut { try handOutCatchUp(through: handOut, open, folder) }
    if let newCode { try replaceCode(of: open.student(newCode), open, folder) }
    if newAddresses {
      try folder.replaceSharedSecrets()
      let roomCode = try folder.updateCodes(from: open.gradebook)
      for line in try addresses(port: port, folder, roomCode: roomCode) { Screen.say(verbatim: line) }
    }
  }

  private func serve(_ open: OpenGradebook, _ folder: WorkshopFolder, in language: CourseLanguage) throws {
    let server = try WorkshopServer(
      open, in: folder,
      options: WorkshopServer.Options(
        host: host, port: port, jobs: jobs ?? ProcessInfo.processInfo.activeProcessorCount,
        isSandboxed: !unsandboxed,
        language: language.rawValue), host: .lab)
    if let remark = open.settings.remark { Screen.note(Text(verbatim: remark)) }
    if isLoopback {
      Screen.note("Only this machine can connect. For laptops, see \"The network\" in: lab read workshop")
    } else {
      Screen.warn("Tokens and submissions cross the network unencrypted. For HTTPS, see: lab read workshop")
    }
    for line in try addresses(port: server.port ?? port, folder, roomCode: server.roomCode) {
      Screen.say(verbatim: line)
    }
    Screen.note("\nPress Ctrl-C to stop. Nothing is lost, and the addresses and codes stay the same.")
    try server.run()
  }

  private var isLoopback: Bool { host.hasPrefix("127.") || ["localhost", "::1"].contains(host) }

  private func addresses(port: Int, _ folder: WorkshopFolder, roomCode: String?) throws -> [String] {
    let name =
      ["0.0.0.0", "::"].contains(host)
      ? ProcessInfo.processInfo.hostName : host.contains(":") ? "[\(host)]" : host
    let (url, tokens) = ("http://\(name):\(port)", try folder.pageTokens())
    return [
      "The board, for you alone:      \(url)/board#\(tokens.board)",
      "The projector, without names:  \(url)/projector#\(tokens.projector)",
      "Participants type:             lab join \(url) "
        + (roomCode.map { "\($0) --name \"Your Name\"" } ?? "CODE\nTheir codes are in \(folder.codesFile)."),
    ]
  }

  private func replaceCode(of student: Student, _ open: OpenGradebook, _ folder: WorkshopFolder) throws {
    try folder.updateCodes(from: open.gradebook)
    let code = try folder.store.replaceCode(of: student.id)
    try folder.updateCodes(from: open.gradebook)
    Screen.say("The code of \(Screen.harmless(student.label)) is now \(code). They must join again.")
  }

  private func handOutCatchUp(through stage: String, _ open: OpenGradebook, _ folder: WorkshopFolder) throws {
    let first = try CatchUpCode(through: stage) { $0 }
    for warning in try open.grades().checkHandOut(of: first.stages, isEarly: early) { Screen.warn(warning) }
    try open.gradebook.recordHandOut(of: first.stages, week: first.suite.week)
    for language in open.settings.settings.languages(of: first.suite) where language.base == nil {
      let code = try CatchUpCode(through: stage) { $0.written(in: language) }
      Screen.say(
        "Handed out \(code.stages.joined(separator: ", ")) in \(language.name): \(try folder.handOut(code))")
    }
    Screen.say("Participants find it in lab status. It earns no points. To stop offering a file, delete it.")
  }
}
