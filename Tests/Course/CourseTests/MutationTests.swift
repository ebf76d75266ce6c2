import Builds
import CourseFolder
import Foundation
import Languages
import Testing
import Verification

@Suite("Generated mutants")
struct MutationTests {
  private static let lines = """
    func vote(_ context: inout Context) {
        // Only if term > current + 1.
        let next = term + 10
        guard term >= current else { return }
        if let leader { follow(leader) }
        context.persist(vote)
        context.send(
          vote)
        context.cancelTimer(.a)
        context.setTimer(.b)
    }
    """.components(separatedBy: "\n")
  private let mutations = Mutation.all(in: lines, path: "Sources/A/A.swift")

  @Test
  func `Each operator finds its lines, and leaves comments, declarations and parts of statements alone`() {
    let found = Dictionary(grouping: mutations, by: \.kind).mapValues { $0.map(\.index) }
    #expect(found == [.shift: [3], .negate: [3], .drop: [3, 4, 5, 8, 9], .swap: [8]])
    #expect(
      mutations.first { $0.kind == .shift }?.replacement == ["    guard term > current else { return }"])
    #expect(
      mutations.first { $0.kind == .negate }?.replacement == ["    guard !(term >= current) else { return }"])
  }

  @Test func `Identical lines get different keys, so one reason does not excuse both`() {
    let lines = ["func f() {", "    save(&context)", "    send(&context)", "    save(&context)", "}"]
    let keys = Mutation.all(in: lines, path: "A.swift").filter { $0.kind == .drop }.map(\.key)
    #expect(keys == ["save(&context)", "send(&context)", "save(&context) #2"].map { "A.swift\tdrop\t" + $0 })
  }

  @Test func `A mutation's patch makes exactly its change`() throws {
    let file = FileManager.default.temporaryDirectory.appendingPathComponent("\(UUID())-swap.patch")
    defer { try? FileManager.default.removeItem(at: file) }
    let swap = try #require(mutations.first { $0.kind == .swap })
    try Data(swap.patch(of: Self.lines).utf8).write(to: file)
    var contents = [swap.path: Data(Self.lines.joined(separator: "\n").utf8)]
    try UnifiedPatch(file: file).apply(to: &contents)
    var expected = Self.lines
    expected.swapAt(8, 9)
    #expect(contents[swap.path] == Data(expected.joined(separator: "\n").utf8))
  }

  @Test func `The list of harmless mutants reads as a spreadsheet saves it, and needs a reason`() throws {
    let file = FileManager.default.temporaryDirectory.appendingPathComponent("\(UUID())-harmless.tsv")
    defer { try? FileManager.default.removeItem(at: file) }
    try Data("\u{FEFF}A.swift\tdrop\tcontext.cancelTimer(.a)\tIt is ignored.\t\r\n\r\n".utf8).write(to: file)
    let list = try HarmlessMutations(file: file)
    #expect(mutations.compactMap(list.reason) == ["It is ignored."])
    try Data("\nA.swift\tdrop\tcontext.cancelTimer(.a)\t\n".utf8).write(to: file)
    let error = #expect(throws: (any Error).self) { try HarmlessMutations(file: file) }
    #expect("\(try #require(error))".contains("harmless.tsv:2: a row needs 4"))
  }
}
