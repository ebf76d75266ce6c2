import Foundation
import Platform
import Runner

/// Finds out whether a compute node can grade.
package enum NodeProbe {
  /// What this machine lacks, a line each.
  package static func findings(for suite: Suite, isSandboxed: Bool) -> [String] {
    do { _ = try Toolchain.current() } catch { return ["It has no Swift toolchain: \(error)"] }
    var findings: [String] = []
    if !FileSystem.isWritable("/var/tmp") {
      findings.append("It has no writable /var/tmp, where submissions are built.")
    }
    do { if isSandboxed { _ = try SandboxProbe.check() } } catch {
      findings.append("It has no sandbox: \(error). " + SandboxRemedy.advice(for: error).english)
    }
    guard findings.isEmpty else { return findings }
    do { try GradingBench.shared(for: suite, isSandboxed: isSandboxed).prepare() } catch {
      findings.append("It cannot build the course's own files: \(error)")
    }
    return findings
  }
}
