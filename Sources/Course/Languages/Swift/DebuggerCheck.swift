import Localization
import Platform

/// Whether the toolchain's debugger runs on this machine.
package enum DebuggerCheck {
  /// The first line of what it says when it is started, and whether it runs.
  package static func start() -> (said: String, runs: Bool) {
    func firstLine(_ text: String) -> String { String(text.prefix { $0 != "\n" }) }
    do { return (firstLine(try Tool.output(of: ["lldb", "--version"])), true) } catch {
      return (firstLine("\(error)").replacing("lldb failed: ", with: ""), false)
    }
  }

  /// What to do about what it says.
  package static func mending(_ said: String) -> Text {
    guard let library = said.firstMatch(of: /libpython(\d+\.\d+)/) else {
      return "Put the bin folder of the Swift toolchain on the PATH: it has lldb."
    }
    return
      """
      Install Python \(library.output.1)'s library (libpython\(library.output.1)), or the Swift \
      toolchain built for this system. lab replay --step works without it.
      """
  }
}
