import Curriculum
import Foundation
import Languages
import Platform

/// Finds out whether a compute node can grade.
package enum NodeProbe {
  /// What this machine lacks for a week in these languages, a line each.
  package static func findings(for suite: Suite, in languages: [any ProgrammingLanguage], isSandboxed: Bool)
    -> [String]
  {
    var findings: [String] = []
    for language in languages {
      do { _ = try language.tools() } catch { findings.append("It has no \(language.name): \(error)") }
    }
    if !FileSystem.isWritable("/var/tmp") {
      findings.append("It has no writable /var/tmp, where submissions are built.")
    }
    do { if isSandboxed { _ = try SandboxProbe.check() } } catch {
      findings.append("It has no sandbox: \(error). " + SandboxRemedy.advice(for: error).english)
    }
    guard findings.isEmpty else { return findings }
    for language in languages {
      do {
        try GradingBench.shared(for: suite.written(in: language), isSandboxed: isSandboxed).prepare()
      } catch {
        findings.append("It cannot build the course's own files: \(error)")
      }
    }
    return findings
  }
}
