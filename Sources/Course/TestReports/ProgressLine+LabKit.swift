import Languages
import TerminalOutput

extension ProgressLine {
  /// Explains the wait on standard error whenever this process has to compile LabKit.
  package static func showLabKitCompilation() {
    let line = ProgressLine()
    LabKitCompiler.observer.withLock { observer in
      observer = { progress in
        switch progress {
        case .started(let toolchain):
          // This takes over, and erases, the line of the command that is waiting.
          line.begin("")
          line.erase()
          Screen.note("compiling LabKit for \(toolchain); this happens once, and takes about a minute")
        case .running(let seconds): line.begin("compiling LabKit  \(seconds) s")
        case .finished: line.erase()
        }
      }
    }
  }
}
