import TestSupport
import Testing

struct HintCommandTests {
  @Test func `Hints come one at a time, and only those that were seen are repeated`() throws {
    let student = Term(in: try Scratch.folder())
    try student.lab("start week1 --python")
    func hints(_ options: String = "") throws -> [Substring] {
      try student.lab("hint 1D \(options)").matches(of: /Hint (\d+) of/).map(\.1)
    }
    #expect(try hints("--again") == [])
    #expect(try hints() == ["1"] && hints("--again") == ["1"])
    #expect(try hints() == ["2"] && hints("--again") == ["1", "2"])
  }
}
