import Foundation
import TestSupport
import Testing

@Suite("What a student types")
struct UsageTests {
  private func emptyFolder() throws -> URL {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-usage-\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    return folder
  }

  @Test(
    "a wrong word leaves with 64 and an answer that helps, and writes nothing",
    arguments: [
      (["tset"], "Did you mean: lab test"), (["grde"], "Did you mean: lab grade"),
      (["grade", "in", "--asignment", "hw1"], "Did you mean '--assignment'"),
      (["grade", "in"], "Name what to grade"),
      (["xyzzy"], "There are: start, next"),
      (["start"], "lab start week0"), (["start", "wek1"], "Did you mean week1?"),
      (["start", "week9"], "\"week9\". There is: week0 (The lost reply), week1 (Raft)"),
      (["start", "week1", "--language", "de"], "en (English) and ko"),
      (["test"], "lab start week0"), (["status"], "lab start week0"), (["hint"], "lab start week0"),
      (["replay"], "lab start week0"), (["test", "--seeds", "0"], "from 1 on"),
      (["test", "--for", "10"], "90s, 10m"),
      (["read", "xxxx"], "week1, 1A, 1B"), (["read", "9Z", "--week", "week4"], "4A"),
      (["read", "note"], "Did you mean: lab read notes"),
      (["read", "maturty"], "Did you mean: lab read maturity"),
      (["replay", "--unfold"], "--unfold needs --at"),
      (["replay", "--debug", "--step"], "use only one of"),
      (["chart", "2Z"], "There is: 2B (your ring"), (["chart", "2B"], "lab start week0"),
      (["chaos", "--duration", "10s"], "must be longer than --interval"),
      (["chaos", "--target-services", ","], "n1,n3"),
    ])
  func wrong(arguments: [String], answer: String) throws {
    let folder = try emptyFolder()
    let said = try LabProcess(arguments, in: folder).wait()
    #expect(said.status == 64)
    #expect(said.errors.contains(answer), "\(said.errors)")
    #expect(said.output.isEmpty)
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path).isEmpty)
  }

  @Test("a week may be started by its title")
  func title() throws {
    let folder = try emptyFolder()
    #expect(try LabProcess.run("start", "RAFT", in: folder).status == 0)
    #expect(FileManager.default.fileExists(atPath: folder.appendingPathComponent("week1/Package.swift").path))
  }

  @Test("a stage's name says which week is meant, where several are begun")
  func weekOfStage() throws {
    let folder = try emptyFolder()
    for week in ["week1", "week2"] {
      #expect(try LabProcess.run("start", week, in: folder).status == 0)
    }
    for (name, week) in [("1A.nothing", "week1"), ("2A.nothing", "week2"), ("nothing", "week2")] {
      let said = try LabProcess.run("test", name, in: folder)
      #expect(said.status == 64)
      #expect(said.errors.contains("\(week) has no stage or scenario \"\(name)\""), "\(said.errors)")
    }
    #expect(try LabProcess.run("hint", "2B", in: folder).output.contains("Hint 1 of"))
  }

  @Test("without a name lab chart lists the charts there are, anywhere")
  func list() throws {
    let said = try LabProcess.run("chart", in: FileManager.default.temporaryDirectory)
    #expect(said.status == 0)
    #expect(
      said.output.contains("lab chart 2B  Consistent hashing: your ring compared with ranges and a directory")
    )
  }
}
