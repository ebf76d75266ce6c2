import Foundation
import Languages
import Submissions
import Testing
import Weeks

@Suite("What is graded")
struct GradedSourcesTests {
  private static let raft = "Sources/Raft/Raft.swift"

  private func submitted(_ files: [String: String], irregular: [String: EntryKind] = [:]) -> SubmittedFiles {
    var submitted = SubmittedFiles()
    submitted.files = files.mapValues { Data($0.utf8) }
    submitted.irregular = irregular
    return submitted
  }

  @Test(
    "the week is found at any depth, and the digest does not depend on it",
    arguments: ["", "week1/", "anna/week1/", "%C8%AB/x/y/"])
  func depth(folder: String) throws {
    let other = folder.isEmpty ? "notes/x.swift" : "x.swift"
    let sources = try GradedSources(
      submitted([folder + Self.raft: "a", folder + "Package.swift": "b", other: "c"]), for: Suites.week1)
    #expect(sources.files == [Self.raft: Data("a".utf8)])
    #expect(sources.digest == GradedSources.digest(of: [Self.raft: Data("a".utf8)]))
  }

  @Test(
    "every Swift file of the module is taken, whatever its name and depth; all else is dropped with its reason"
  )
  func picking() throws {
    let taken = [
      "Sources/Raft/Raft.swift", "Sources/Raft/a/b/--help.swift", "Sources/Raft/-rf",
      "Sources/Raft/Package.swift",
      "Sources/Raft/Sources/Raft/x.swift", "Sources/Raft/$(reboot).swift",
    ]
    let dropped: [String: DroppedFile.Reason] = [
      "Package.swift": .manifest, "Package@swift-6.3.1.swift": .manifest, "Tests/RaftTests/x.swift": .tests,
      "Sources/week1-node/main.swift": .entryPoint, "Plugins/Evil/x.swift": .otherTarget,
      "Sources/RaftMacros/x.swift": .otherTarget, "Sources/Raft/notes.md": .notSource,
      "Sources/Raft/-rf": .notSource,
      "README.md": .notSource,
    ]
    var files = Dictionary(uniqueKeysWithValues: dropped.keys.map { ("week1/" + $0, "@main") })
    for path in taken where dropped[path] == nil { files["week1/" + path] = "a" }
    files["week1.new/Sources/Raft/Raft.swift"] = "b"
    let sources = try GradedSources(
      submitted(files, irregular: ["week1/log": .symbolicLink]), for: Suites.week1)
    #expect(sources.files.keys.sorted() == taken.filter { dropped[$0] == nil }.sorted())
    var expected = dropped.map { DroppedFile(path: "week1/" + $0.key, reason: $0.value) }
    expected.append(DroppedFile(path: "week1/log", reason: .notRegular(.symbolicLink)))
    expected.append(DroppedFile(path: "week1.new/Sources/Raft/Raft.swift", reason: .outsideWeek))
    #expect(sources.dropped == expected.sorted { $0.path < $1.path })
  }

  @Test(
    "two copies of the week are refused by name, unless one is called as the week is, or holds the other")
  func copies() throws {
    #expect(throws: SubmissionRefusal.severalCopies(["a", "b"])) {
      try GradedSources(submitted(["a/" + Self.raft: "1", "b/" + Self.raft: "2"]), for: Suites.week1)
    }
    for better in ["week1/", "old/week1/", "", "a/"] {
      let files = [better + Self.raft: "1", "a/old/b/" + Self.raft: "2"]
      #expect(try GradedSources(submitted(files), for: Suites.week1).files == [Self.raft: Data("1".utf8)])
    }
  }

  @Test(
    "a link where source code is expected is refused, for the code would not be what was meant",
    arguments: ["week1/Sources/Raft/Log.swift", "week1/Sources/Raft/Shared"])
  func links(path: String) throws {
    #expect(throws: SubmissionRefusal.notRegular(path, kind: .symbolicLink)) {
      try GradedSources(
        submitted(["week1/" + Self.raft: "1"], irregular: [path: .symbolicLink]), for: Suites.week1)
    }
  }

  @Test("a submission without the week's sources is told where they belong")
  func nothing() throws {
    for files in [[:], ["week2/Sources/Store/x.swift": "a"], ["Raft.swift": "a"]] {
      #expect(
        throws: SubmissionRefusal.noSources(
          expected: ["Sources/Raft/", "src/raft/", "internal/raft/"], archive: nil)
      ) {
        try GradedSources(submitted(files), for: Suites.week1)
      }
    }
  }

  @Test("the digest is what standard tools compute")
  func digest() throws {
    let folder = try TemporaryFolder()
    let files = ["Sources/Raft/a.swift": "1", "Sources/Raft/Z.swift": "2", "Sources/Raft/가.swift": "3\n"]
    for (path, text) in files { try folder.write(path, text) }
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/bin/sh")
    process.arguments = ["-c", "export LC_ALL=C; find Sources -type f | sort | xargs sha256sum | sha256sum"]
    process.currentDirectoryURL = folder.url
    let output = Pipe()
    process.standardOutput = output
    try process.run()
    let text = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
    #expect(GradedSources.digest(of: files.mapValues { Data($0.utf8) }) == text.prefix(64))
  }

  @Test("a program of its own in the module is refused by file and line")
  func entryPoints() throws {
    let files = [
      "Sources/Raft/main.swift": "// x\n\nprint(1)", "Sources/Raft/a.swift": "\n@main struct A {}",
    ]
    #expect(
      throws: SubmissionRefusal.entryPoints([
        EntryPoint(file: "Sources/Raft/a.swift", line: 2, kind: .attribute),
        EntryPoint(file: "Sources/Raft/main.swift", line: 3, kind: .topLevelCode),
      ])
    ) {
      try GradedSources(submitted(files), for: Suites.week1)
    }
  }
}

@Suite("Entry points")
struct EntryPointTests {
  private func lines(_ source: String) -> [Int] {
    EntryPoint.all(in: Data(source.utf8), file: "a.swift").map(\.line)
  }

  @Test(
    "@main is found in code alone, not in comments and not in strings",
    arguments: [
      ("@main struct A {}", [1]), ("@MainActor struct A {}", []), ("@mainly struct A {}", []),
      ("// @main", []), ("/* /* */ @main */", []), ("/* /* */ */ @main", [1]), ("\"@main\"", []),
      ("\"\\\"@main\"", []), ("\"\" @main", [1]), ("\"\"\"\n@main \" \"\" \\\"\"\"\n\"\"\"\n@main", [4]),
      ("#\"\"@main\"# @main", [1]), ("##\"\"# @main\"## \n@main", [2]), ("#\"\"\"#\n@main", [2]),
      ("#\"\"\"\n@main \"\"\" \n\"\"\"#\n@main", [4]), ("#\"\\\"#\n@main", [2]),
      ("\"\\(f(\"@main\", (1)))@main\" @main", [1]), ("\"\\({ @main }())\"", [1]),
      ("#\"\\(@main)\"#", []), ("#\"\\#(@main)\"#", [1]), ("\"open @main\n@main", [2]), ("\"\"\"", []),
      ("#", []),
      ("/*", []), ("\"\\", []), ("x\r\n@main\r\n", [2]),
    ])
  func attribute(source: String, expected: [Int]) {
    #expect(lines(source) == expected)
  }

  @Test("no solution and no starter has one where it is not meant")
  func ownSources() throws {
    var count = 0
    for folder in ["Solutions", "Labs"] {
      let place = repository.appendingPathComponent(folder)
      for path in try SourceFiles.all(in: place) where path.hasSuffix(".swift") {
        let found = EntryPoint.all(in: try Data(contentsOf: place.appendingPathComponent(path)), file: path)
        #expect(found.isEmpty == !path.hasSuffix("main.swift"))
        count += 1
      }
    }
    #expect(count > 50)
  }
}
