import Foundation
import Platform
import Testing

struct StringPiecesTests {
  @Test(arguments: ["", "--", "---", "a--b-", "--가--\0나----"], ["--", "-", "가", "a--b--"])
  func `The pieces are Foundation's components`(text: String, separator: String) {
    #expect(text.pieces(around: separator) == text.components(separatedBy: separator))
  }
}
