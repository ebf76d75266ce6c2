import LabKit
import Testing

@Suite("What a message says")
struct MessageDetailTests {
  private struct Parcel: Hashable, Codable, Sendable {
    var weight = 3
    var stamps = ["a", "b"]
  }

  private enum Letter: NodeMessage {
    case vote(term: Int, isGranted: Bool)
    case entries([Int], from: NodeID)
    case parcel(Parcel)
    case note(String?)
    case nothing
    indirect case envelope(term: Int, body: Letter, bytes: [UInt8], nodes: Set<Int>)
    case many(first: String, second: String, third: String, fourth: String, fifth: String)

    var kind: String { "letter" }
  }

  private struct Note: NodeMessage {
    let kind: String
    var round: Int
  }

  @Test("a message's kind is not said a second time")
  func kindOfStruct() {
    #expect(Note(kind: "note", round: 7).detail == "round 7")
  }

  @Test("unless its author says it, it is told by the names and values that it carries")
  func carried() {
    #expect(Letter.vote(term: 2, isGranted: true).detail == "term 2, isGranted true")
    #expect(Letter.entries([4, 5, 6], from: 2).detail == "[4, 5, 6], from n2")
    #expect(Letter.parcel(Parcel()).detail == "weight 3, stamps [a, b]")
    #expect(Letter.note(nil).detail == "none")
    #expect(Letter.note("hello").detail == "hello")
    #expect(Letter.nothing.detail == "")
  }

  @Test("nested values are shown, sets in order, and bytes only by their number")
  func nested() {
    let letter = Letter.envelope(
      term: 1, body: .vote(term: 2, isGranted: false), bytes: [1, 2], nodes: [3, 1, 2])
    #expect(letter.detail == "term 1, body vote(term 2, isGranted false), bytes 2 B, nodes [1, 2, 3]")
  }

  @Test("a message of 100 kB is told in a line")
  func long() {
    let text = String(repeating: "x", count: 100_000)
    let detail = Letter.many(first: text, second: text, third: text, fourth: text, fifth: text).detail
    #expect(detail.count < 100 && detail.hasPrefix("first xxx") && detail.hasSuffix(", …"))
  }
}
