import Foundation
import Platform

/// A recorded run that a student wants to repeat in a debugger.
public struct DebuggedRun {
  let suite: any WeekPackage
  let program: String
  /// The file for `LAB_REPLAY`.
  let file: URL
  let failure: Int64
  /// The handler call to stop at, counted from 1; 0 for none.
  let handler: Int

  /// Describes the run of a failure, by its number.
  public init(suite: any WeekPackage, program: String, file: URL, failure: Int64, handler: Int) {
    self.suite = suite
    self.program = program
    self.file = file
    self.failure = failure
    self.handler = handler
  }

  /// A file beside the recorded run.
  func file(ending: String) -> URL { file.deletingPathExtension().appendingPathExtension(ending) }

  /// A path as it can be typed in the current folder.
  func shown(_ file: URL) -> String {
    let here = CurrentProcess.folder.resolvingSymlinksInPath().path + "/"
    let path = file.resolvingSymlinksInPath().path
    return (path.hasPrefix(here) ? String(path.dropFirst(here.count)) : path).asShellWord
  }
}

/// How to start a debugger on a recorded run.
public struct DebuggerInstructions {
  /// What to type.
  public let command: String
  /// More that the student can do.
  public let notes: (title: Text, lines: [Text])
  /// Why the debugger does not start on this machine, if it does not.
  public var problem: (title: Text, output: String, advice: Text)?
}
