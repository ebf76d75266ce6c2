import Foundation
import TestSupport
import Testing

@Suite("Refusals of lab package --server")
struct ServerPackageUsageTests {
  private static let codes: String = "id,name,code\r\nana,Ana,7K2MD-9XQ4R\r\n"

  /// Expects a refusal that leaves the folder as it was.
  private func expectRefusal(_ arguments: [String], files: [String: String], saying reason: String) throws {
    let folder = try Scratch.folder()
    for (name, text) in files { try Data(text.utf8).write(to: folder.appendingPathComponent(name)) }
    let said = try LabProcess(["package"] + arguments, in: folder).wait()
    #expect(said.status == 64 && said.errors.contains(reason), "\(said.errors)")
    #expect(try Set(FileManager.default.contentsOfDirectory(atPath: folder.path)) == Set(files.keys))
  }

  @Test func `Without join codes, it says how to get them`() throws {
    try expectRefusal(["--server", "hub"], files: [:], saying: "first run: lab serve --roster FILE")
  }

  @Test(arguments: [
    ("id,name\nana,Ana\n", "join-codes.csv:1: no row names the columns id and code"),
    ("id,name,code\n", "join-codes.csv: it lists nobody"),
    (codes + "bo,Bo\n", "join-codes.csv:3: bo has no join code"),
    (codes + ",Bo,7K2MD-9XQ4S\n", "join-codes.csv:3: the id is missing"),
    (codes + "ANA,Bo,7K2MD-9XQ4S\n", "join-codes.csv:3: the id ANA already appears in line 2"),
    (
      codes + "2.02612E+11,Bo,7K2MD-9XQ4S\n", "join-codes.csv:3: the id 2.02612E+11 is in scientific notation"
    ),
  ])
  func `A damaged file of codes is refused with its line`(text: String, reason: String) throws {
    try expectRefusal(["--server", "hub"], files: ["join-codes.csv": text], saying: reason)
  }

  @Test(arguments: [
    (["--server", "."], "has other files"), (["--server", "course.yaml"], "is not a folder"),
    (["--server", "missing/hub"], "is not a folder"), (["--server", ""], "needs a folder"),
    (["--server", "hub", "--join-url", "localhost:8700"], "is not an address of lab serve"),
    (["--server", "hub", "--language", "fr"], "not in \"fr\""),
    (["--server", "hub", "--swift"], "course.yaml does not accept"),
    (["--server", "hub", "--output", "a.tar.gz"], "cannot be combined"),
    (["--join-url", "http://127.0.0.1:8700"], "needs --server"),
  ])
  func `A bad option is refused`(arguments: [String], reason: String) throws {
    let files = ["join-codes.csv": Self.codes, "course.yaml": "programming_languages: [python]\n"]
    try expectRefusal(arguments, files: files, saying: reason)
  }
}
