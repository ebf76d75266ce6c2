import Curriculum
import Foundation
import LabKit
import Languages
import Platform
import Synchronization
import TerminalOutput

/// A process with an exercise's checks. One thread uses it at a time.
final class CheckProcess: @unchecked Sendable {
  /// What the checks declare, as JSON.
  private(set) var manifest = Data()
  /// After an error, the author's code may be in any state.
  private(set) var hasFailed: Bool = false
  fileprivate let process: ChildProcess
  private let name: String

  init(_ folder: ExerciseFolder) throws {
    if let problem = folder.problem { throw LabError(translatable: problem) }
    name = folder.name
    process = try CheckProgram.start()
    let answer = try ask(
      .load(
        name: name, paths: Array(folder.sources.keys), sources: Array(folder.sources.values),
        folder: folder.dataLocation().path))
    if case .manifest(let json) = answer { manifest = Data(json) }
  }

  /// Throws only `LabError`s, because other errors of a run count against the student.
  func ask(_ question: CheckQuestion) throws(LabError) -> CheckAnswer {
    let prefix = "\(ExerciseFolder.parentName)/\(name)/"
    let answer: CheckAnswer
    do {
      try process.send(WireCodec.encode(question))
      answer = try WireCodec.decode(CheckAnswer.self, from: Array(process.receive()))
    } catch {
      hasFailed = true
      let printed = Screen.harmless(String(process.takePrinted().suffix(400)))
      throw LabError("\(prefix)\(CheckProgram.mainFile): no answer (\(error)) \(printed)")
    }
    guard case .error(let message) = answer else { return answer }
    hasFailed = true
    throw LabError(authorsMistake: Text(verbatim: prefix + Screen.harmless(message)))
  }
}

/// Reuses processes, because starting one takes as long as many runs.
final class CheckPool: Sendable {
  private let folder: ExerciseFolder
  private let idle: Mutex<[CheckProcess]> = Mutex([])

  init(_ folder: ExerciseFolder) { self.folder = folder }

  /// The answer of each process. No run may be in progress.
  func askAll(_ question: CheckQuestion) throws -> [CheckAnswer] {
    try idle.withLock { $0 }.map { try $0.ask(question) }
  }

  func withProcess<Value>(_ body: (CheckProcess) throws -> Value) throws -> Value {
    let checks = try idle.withLock { $0.popLast() } ?? CheckProcess(folder)
    OneProcessor.share(with: checks.process)
    defer {
      let printed = checks.process.takePrinted()
      if !printed.isEmpty { try? Screen.write(Screen.harmless(printed), to: .error) }
      if !checks.hasFailed { idle.withLock { $0.append(checks) } }
    }
    return try body(checks)
  }
}
