import Foundation
import Glibc

/// Processes and those that they started, as `/proc` has them.
package enum ProcessTree {
  /// The process and all below it.
  package static func members(under pid: pid_t) -> [pid_t] {
    var members = [pid]
    var next = 0
    while next < members.count, members.count < 10_000 {
      // Each thread has children of its own: a build starts its compilers from several.
      let threads = "/proc/\(members[next])/task"
      next += 1
      for thread in (try? FileManager.default.contentsOfDirectory(atPath: threads)) ?? [] {
        let children = try? String(contentsOfFile: "\(threads)/\(thread)/children", encoding: .utf8)
        members += (children ?? "").split(separator: " ").compactMap { pid_t($0) }
      }
    }
    return members
  }

  /// The processes that the main thread of a process has started.
  package static func children(of pid: pid_t) -> [pid_t] {
    KernelFile.lines(of: "/proc/\(pid)/task/\(pid)/children").flatMap { $0.split(separator: " ") }.compactMap
    { pid_t($0) }
  }

  /// The memory that the process and all below it hold.
  package static func residentBytes(under pid: pid_t) -> Int {
    members(under: pid).reduce(0) { $0 + residentBytes(of: $1) }
  }

  package static func residentBytes(of pid: pid_t) -> Int {
    guard let text = try? String(contentsOfFile: "/proc/\(pid)/statm", encoding: .utf8) else { return 0 }
    let fields = text.split(separator: " ")
    return fields.count > 1 ? (Int(fields[1]) ?? 0) * sysconf(Int32(_SC_PAGESIZE)) : 0
  }

  /// The processor time that the process and all below it have used, those that have ended among them.
  package static func processorSeconds(under pid: pid_t) -> Int {
    members(under: pid).reduce(0) { sum, member in
      guard let text = try? String(contentsOfFile: "/proc/\(member)/stat", encoding: .utf8),
        let end = text.lastIndex(of: ")")
      else { return sum }
      // Its own in user and system mode, and of its children that have ended.
      return sum
        + text[end...].split(separator: " ").dropFirst(12).prefix(4).compactMap { Int($0) }.reduce(0, +)
    } / max(1, sysconf(Int32(_SC_CLK_TCK)))
  }
}
