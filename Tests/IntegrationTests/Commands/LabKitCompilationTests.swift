import Foundation
import Platform
import TestSupport
import Testing

@Suite("When lab must compile LabKit")
struct LabKitCompilationTests {
  /// Variables that select a new cache and a `swiftc` that runs `prelude` first. It leaves out `-O`, which would add a minute.
  private func environment(prelude: String = "") throws -> [String: String] {
    let compiler = try Scratch.script(
      named: "swiftc",
      """
      \(prelude)
      for word; do shift; [ "$word" = -O ] || set -- "$@" "$word"; done
      exec '\(try Toolchain.current().compiler.path)' "$@"
      """)
    let (folder, path) = (
      compiler.deletingLastPathComponent().path, ProcessInfo.processInfo.environment["PATH"]
    )
    return ["PATH": "\(folder):\(path ?? "")", "XDG_CACHE_HOME": folder]
  }

  /// Runs a scenario without earlier builds, and returns whether LabKit was compiled.
  private func compilesLabKit(in course: URL, _ environment: [String: String]) throws -> Bool {
    for part in [".lab/bin", ".lab/build"] {
      try? FileManager.default.removeItem(at: course.appendingPathComponent(part))
    }
    let said = try LabProcess.run("test", "1A.elect", "--seeds", "1", in: course, environment: environment)
    #expect(said.status == 0, "\(said.output)\(said.errors)")
    return said.errors.contains("compiling LabKit")
  }

  @Test func `A compiler that cannot read the precompiled LabKit gets its own, once per user`() throws {
    let environment = try environment(prelude: #"case "$*" in *-typecheck*) exit 1 ;; esac"#)
    #expect(try compilesLabKit(in: PreparedCourse.copy(), environment))
    #expect(try !compilesLabKit(in: PreparedCourse.copy(), environment))
  }

  @Test func `Course files with another LabKit than the precompiled one get it compiled`() throws {
    let files = try Scratch.folder()
    for part in ["LabKit", "week1-raft", "Pages"] {
      try FileManager.default.copySources(
        at: LabProcess.repository.appendingPathComponent("Labs/\(part)"),
        to: files.appendingPathComponent(part))
    }
    try Data("// Changed.\n".utf8).write(
      to: files.appendingPathComponent("LabKit/Sources/LabKit/Added.swift"))
    let environment = try environment().merging(["LAB_COURSE_FILES": files.path]) { $1 }
    #expect(try compilesLabKit(in: PreparedCourse.copy(), environment))
  }
}
