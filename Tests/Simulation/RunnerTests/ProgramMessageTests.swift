import LabKit
import Languages
import Localization
import Runner
import Testing

@Suite("LabKit's messages from a student's process")
struct ProgramMessageTests {
  private func frame(_ template: String, _ arguments: [String]) -> ArraySlice<UInt8> {
    var writer = WireWriter()
    writer.byte(31)
    writer.text(template)
    writer.unsigned(UInt64(arguments.count))
    for argument in arguments { writer.text(argument) }
    return writer.bytes[...]
  }

  @Test func `LabKit's reason is translated, and the same words from a student are not`() {
    let reason = ProgramMessage.text(in: frame("{0} is missing", ["log"]))
    let printed = "Fatal error: log is missing\n"
    let catalog = ["{0} is missing": "no {0}", "log is missing": "wrong", "log": "wrong"]
    let shown: [String] = Language.using(Translator(language: "xx", catalog: catalog)) {
      [reason, nil].map { CrashReport(printed: printed, signal: 4, reason: $0).text.localized }
    }
    #expect(shown == ["Fatal error: no log", "Fatal error: log is missing"])
  }

  @Test func `An invalid frame is rejected`() {
    let frames: [ArraySlice<UInt8>] = [
      frame("\u{1B}[2J", []), frame("two\nlines", []), frame(String(repeating: "x", count: 401), []),
      frame("{0}{0}", ["x"]), frame(String(repeating: "{0}", count: 9), Array(repeating: "x", count: 9)),
      frame("{0}", ["cut"]).dropLast(), [],
    ]
    #expect(frames.compactMap(ProgramMessage.text(in:)).isEmpty)
  }

  @Test func `An argument becomes one line of bounded length`() {
    let text = ProgramMessage.text(in: frame("{0} {1}", ["키\n{1}", String(repeating: "x", count: 9_000)]))
    let expected: String = "키 {1} " + String(repeating: "x", count: 400) + "…"
    #expect(text?.english == expected)
  }
}
