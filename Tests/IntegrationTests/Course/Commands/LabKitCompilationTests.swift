import Foundation
import Platform
import TestSupport
import Testing

struct LabKitCompilationTests {
  @Test func `A compiler that cannot read the precompiled LabKit gets its own, once per user`() throws {
    // It refuses the probe, and leaves LabKit unoptimised, which saves a minute. Otherwise it is the real compiler.
    let tools = try Scratch.script(
      named: "swiftc",
      """
      case "$*" in
        *-typecheck*) exit 1 ;;
        *"-module-name LabKit"*) for word; do shift; case $word in -O | -g) ;; *) set -- "$@" "$word" ;; esac; done ;;
      esac
      exec '\(try Toolchain.current().compiler.path)' "$@"
      """
    ).deletingLastPathComponent().path
    let environment = [
      "PATH": "\(tools):\(ProcessInfo.processInfo.environment["PATH"] ?? "")", "XDG_CACHE_HOME": tools,
    ].merging(LabProcess.withoutProgramCache) { $1 }
    // The second time, another course folder of the same user finds it in the cache.
    for isFirst in [true, false] {
      let course = try CafeCode.course(with: CafeCode.solution())
      let said = try LabProcess.run("test", "0A", "--seeds", "1", in: course, environment: environment)
      #expect(said.status == 0, "\(said.output)\(said.errors)")
      #expect(said.errors.contains("compiling LabKit") == isFirst, "\(said.errors)")
    }
  }
}
