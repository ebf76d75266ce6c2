import CourseFolder
import Curriculum
import Foundation
import LabKit
import Languages
import ProgressDatabase
import Runner
import SharedRecords
import StudentCommands
import TestSupport
import Testing
import Weeks

struct SourceHistoryTests {
  private let term: Term
  private let course: Course
  private let store: ProgressStore
  private let history: SourceHistory

  init() throws {
    term = Term(in: try Scratch.folder())
    course = Course(folder: term.folder)
    try course.create()
    store = try ProgressStore(file: course.database)
    history = SourceHistory(of: "week1", in: course, store: store)
  }

  private func noise(_ count: Int, _ random: inout RandomStream) -> Data {
    Data((0..<count).map { _ in UInt8(random.next(in: 0...255)) })
  }

  private func version(_ number: Int64) throws -> SourceVersion {
    try #require(try store.sourceVersion(number))
  }

  @Test(arguments: [1, 2, 3] as [UInt64])
  func `After any edits, deletions, runs and restores, every version comes back byte for byte`(seed: UInt64)
    throws
  {
    var random = RandomStream(seed: seed)
    let paths = [
      "src/raft/node.py", "src/raft/a b/로그.py", "src/programs.py", "tests/test_x.py", "Sources/R/R.swift",
    ]
    var files: [String: Data] = [:]
    var stored: [Int64: [String: Data]] = [:]
    func restore(_ number: Int64) throws {
      if let done = try history.restore(store.sources(of: version(number))) {
        #expect(stored[done.undo, default: files] == files)
        stored[done.undo] = files
      }
      files = try #require(stored[number])
      for path in paths {
        #expect((try? Data(contentsOf: URL(filePath: term.path("week1/" + path)))) == files[path])
      }
    }
    try term.write("mine", to: "week1/notes.md")
    for _ in 0..<150 {
      let path = random.element(of: paths)
      switch random.next(in: 0...5) {
      case 0, 1:
        files[path] = random.element(of: [
          Data(), Data("\u{FEFF}a\r\nb".utf8), noise(300, &random), Data(count: 9_000),
        ])
        try term.write(files[path] ?? Data(), to: "week1/" + path)
      case 2 where files.removeValue(forKey: path) != nil:
        try FileManager.default.removeItem(atPath: term.path("week1/" + path))
      case 3 where !stored.isEmpty: try restore(random.element(of: stored.keys.sorted()))
      default:
        guard !files.isEmpty else { continue }
        _ = try RunRecorder(
          course: course, suite: Suites.week1, names: [], seed: 1, isApart: false, sourceDigest: "")
        let number = try #require(store.sourceVersions(week: "week1").first).number
        #expect(stored[number, default: files] == files)
        stored[number] = files
      }
    }
    #expect(stored.count > 20 && Set(stored.values).count == stored.count)
    for number in stored.keys.sorted() { try restore(number) }
    #expect(try term.read("week1/notes.md") == "mine")
  }

  @Test(arguments: ["src/raft/node.py", "src/raft"])
  func `A symbolic link stops a restore before anything changes`(link: String) throws {
    let old = ["src/raft/node.py": Data("old".utf8), "src/other.py": Data("old".utf8)]
    let number = try store.storeSources(old, week: "week1", isTested: true)
    try term.write("new", to: "week1/src/raft/node.py")
    try term.write("new", to: "week1/src/other.py")
    try term.shell("mv week1/\(link) outside && ln -s \"$PWD/outside\" week1/\(link)")
    #expect(try term.lab("restore \(number)", status: 64).contains("week1/\(link) is a symbolic link"))
    #expect(try term.read("week1/src/raft/node.py") + term.read("week1/src/other.py") == "newnew")
  }

  @Test(arguments: [false, true])
  func `A kill during a restore loses neither version`(isReplacing: Bool) throws {
    let old = Dictionary(uniqueKeysWithValues: (0..<400).map { ("src/\($0).py", Data("o".utf8)) })
    let number = try store.storeSources(old, week: "week1", isTested: true)
    for path in old.keys { try term.write("new " + path, to: "week1/" + path) }
    let new = try history.presentFiles()
    let restore = try LabProcess(["restore", "\(number)"], in: term.folder)
    let signs = (0..<20).map {
      term.path(isReplacing ? "week1/src/\($0).py" : "week1/src/.\($0).py.restoring")
    }
    _ = LabProcess.waitUntil(seconds: 60, stepMicroseconds: 100) {
      !restore.isRunning || signs.contains { FileManager.default.contents(atPath: $0) == Data("o".utf8) }
    }
    restore.signal(SIGKILL)
    _ = restore.wait()
    #expect(try history.presentFiles().allSatisfy { [old[$0.key], new[$0.key]].contains($0.value) })
    let undo = try #require(store.sourceVersions(week: "week1").first)
    for (version, files) in [(try version(number), old), (undo, new)] {
      _ = try history.restore(store.sources(of: version))
      #expect(try history.presentFiles() == files)
    }
  }

  @Test func `Passing versions are the last to go, and a stage's last pass after all others`() throws {
    var random = RandomStream(seed: 1)
    func add(_ pass: SourceVersion.Pass? = nil, limit: Int = .max) throws {
      let number = try store.storeSources(
        ["a.py": noise(10_000, &random)], week: "week1", isTested: true, trimmingTo: limit)
      if let pass { try store.record(pass, version: number) }
    }
    for pass in [
      .init(stage: "1A"), .init(stage: "1A"), .init(stage: "1B", step: 1), .init(stage: "1B", step: 2), nil,
      nil,
    ]
      as [SourceVersion.Pass?]
    {
      try add(pass)
    }
    for (count, kept) in [(6, [7, 6, 4, 3, 2, 1]), (4, [8, 4, 2, 1]), (3, [9, 4, 2])] {
      try add(limit: count * 10_100)
      #expect(try store.sourceVersions(week: "week1").map { Int($0.number) } == kept)
    }
    #expect(try store.lastPassingVersion(week: "week1")?.number == 4)
    #expect(try store.lastPassingVersion(week: "week1", stage: "1A")?.number == 2)
  }

  @Test func `1,000 runs with small edits of week 1 need under 10 MB, and all are kept`() throws {
    try term.shell("cp -R '\(LabProcess.repository.path)'/Labs/week1-raft/Python week1")
    try term.shell("cp -R '\(LabProcess.repository.path)'/Solutions/Python/week1-raft/src week1")
    var files = try history.presentFiles()
    let stage = Suites.week1.stages[0]
    for edit in 0..<1_000 {
      try #require(files["src/raft/node.py"]?.append(Data("# \(edit)\n".utf8)) != nil)
      let run = try store.beginRun(
        NewRun(
          week: "week1", arguments: "", seed: 1, mode: "together", sourceDigest: "\(edit)", labVersion: "1"))
      try store.record(
        ScenarioRecord(ScenarioResult(scenario: stage.scenarios[0], outcome: .failed), in: stage), run: run)
      _ = try store.storeSources(files, week: "week1", isTested: true)
    }
    let size = try Data(contentsOf: URL(filePath: course.database)).count
    #expect(try store.sourceVersions(week: "week1").count == 1_000)
    #expect(size < 10_000_000)
    print("1,000 runs take \(size) bytes")
  }

  @Test func `A version no longer counts as passing once a seed has failed with it`() throws {
    try term.write("code", to: "week1/src/raft/node.py")
    let recorder = try RunRecorder(
      course: course, suite: Suites.week1, names: [], seed: 1, isApart: false, sourceDigest: "")
    let stage = Suites.week1.stages[0]
    try store.record(SourceVersion.Pass(stage: stage.id), version: 1)
    try #require(try store.lastPassingVersion(week: "week1") != nil)
    var result = ScenarioResult(scenario: stage.scenarios[0], outcome: .failed)
    result.failingSeed = 7
    try recorder.record(result, in: stage)
    #expect(try store.lastPassingVersion(week: "week1") == nil)
  }

  @Test func `A diff is one that git applies`() throws {
    var random = RandomStream(seed: 1)
    func text() -> Data {
      Data(
        (0..<random.next(in: 1...40)).map { _ in
          random.element(of: ["a\n", "a\n", "a\n", "\n", "\tb\n", "c"])
        }.joined().utf8)
    }
    let pairs = (0..<40).map { _ in (old: text(), new: text()) }.filter { $0.old != $0.new }
    var patch = ""
    for (index, pair) in pairs.enumerated() {
      try term.write(pair.old, to: "d/\(index)")
      patch += UnifiedDiff.lines(of: "d/\(index)", from: pair.old, to: pair.new).map { $0.text + "\n" }
        .joined()
    }
    try term.write(patch, to: "patch")
    try term.shell("GIT_CEILING_DIRECTORIES=\"${PWD%/*}\" git apply -p0 --whitespace=nowarn patch")
    #expect(try pairs.indices.map { Data(try term.read("d/\($0)").utf8) } == pairs.map(\.new))
  }
}
