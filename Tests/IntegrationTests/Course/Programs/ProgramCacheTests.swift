import Foundation
import TestSupport
import Testing

struct ProgramCacheTests {
  @Test func `Equal sources are compiled once for all course folders, and an edit is compiled`() throws {
    let folder = try Scratch.folder()
    let log = folder.appendingPathComponent("log")
    func test(_ files: [String: Data]) throws -> LabProcess.Result {
      try LabProcess.run(
        "test", "0A", "--seeds", "1", "--shrink-for", "0s", in: CafeCode.course(with: files),
        environment: ["LAB_PROGRAM_CACHE": folder.path, "LAB_PROGRAM_LOG": log.path])
    }
    let withClock = try CafeCode.solution(replacing: [
      "import LabKit": "import Glibc\nimport LabKit",
      "orders.append(item)": "orders.append(\"\\(time(nil))\")",
    ])
    for _ in 0..<2 {
      let result = try test(withClock)
      #expect(result.status == 0 && result.screen.contains("context.setTimer"), "\(result.screen)")
    }
    #expect(try test(CafeCode.wrongEcho()).status == 1)
    let origins = try String(contentsOf: log, encoding: .utf8).matches(of: /(?m)^\w+/).map(\.0)
    #expect(origins == ["compiled", "reused", "compiled"])
  }
}
