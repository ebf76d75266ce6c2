import Foundation
import Localization

extension SwiftLanguage {
  func debugger(for run: DebuggedRun) throws -> DebuggerInstructions {
    let file = run.file(ending: "lldb")
    try script(for: run).write(to: file, atomically: true, encoding: .utf8)
    var lines: [Text] = [
      "  \(environment(run.shown(run.file)).joined(separator: " ")) \\",
      "    \(run.shown(URL(fileURLWithPath: run.program)))",
    ]
    if run.handler > 0 {
      lines.append("A breakpoint on the function labBreak stops just before that handler.")
    }
    let check = DebuggerCheck.start()
    return DebuggerInstructions(
      command: "lldb -s \(run.shown(file))", notes: ("With another debugger, or with none:", lines),
      problem: check.runs ? nil : ("lldb does not run here:", check.said, DebuggerCheck.mending(check.said)))
  }

  /// Sets must have the same order as under `lab`, or the run would differ.
  private func environment(_ path: String) -> [String] {
    ["SWIFT_DETERMINISTIC_HASHING=1", "LAB_REPLAY=\(path)"]
  }

  /// Stops at `labBreak`, then at the first handler of the student's own modules after it.
  private func script(for run: DebuggedRun) -> String {
    let modules = run.suite.modules.joined(separator: "|")
    let variables = environment(run.file.path).map { "\"\($0)\"" }.joined(separator: " ")
    return """
      # Written by `lab replay \(run.failure) --debug`.
      # A container may forbid what turning off address randomisation takes.
      settings set target.disable-aslr false
      target create "\(run.program)"
      settings set target.env-vars \(variables)
      breakpoint set --name labBreak --one-shot true
      breakpoint command add
      breakpoint set --one-shot true --func-regex "^(\(modules))[.].*[.](start|receive|timerFired|handle)[(]"
      process continue
      DONE
      process launch

      """
  }
}
