import Foundation
import Localization
import Testing

struct TranslatorTests {
  private let translator: Translator = Translator(
    language: "ko",
    catalog: Catalog.entries(
      in: #"""
        # A comment.
        msgid "n{0} voted for {1}."
        msgstr "n{0}이(가) "
        "{1}(으)로 투표했습니다."

        msgid "It lost \"{0}\"."
        msgstr "\"{0}\"을(를) 잃었습니다."

        msgid "send {0} to n{1}"
        msgstr "n{1}에 {0} 전송"

        msgid "leader"
        msgstr "리더"
        """#))
  private let leader: Text = "leader"

  private func korean(_ text: Text) -> String { text.rendered(by: translator) }

  @Test func `A template is found by exact lookup, and keeps the whitespace around it`() {
    #expect(korean("n\(2) voted for \(leader).") == "n2가 리더로 투표했습니다.")
    #expect(korean("\n  leader ") == "\n  리더 ")
    #expect(korean([leader, "It lost \"\(3)\"."].joined(by: ", ")) == "리더, \"3\"을 잃었습니다.")
    for text: Text in ["n1 voted for n3.", "leader,", "Leader", "the leader", Text(verbatim: "leader")] {
      #expect(korean(text) == text.english)
    }
  }

  @Test(arguments: ["leader", "{0}", "{1} {", "}", "send {0} to n{1}", "을(를)", "lab read 2A", ""])
  func `An argument is never altered`(name: String) {
    let text: Text = "send \(name) to n\(2)"
    #expect(korean(text) == "n2에 \(name) 전송")
    #expect(text.english == "send \(name) to n2")
    #expect(text.values == [name, "2"])
  }

  @Test(arguments: [
    (Text.Encoding.english, "send leader to n2, leader", "send leader to n2, leader"),
    (.localized, "n2에 leader 전송, 리더", "n2에 leader 전송, 리더"),
    (.templates, "send leader to n2, leader", "n2에 leader 전송, 리더"),
  ])
  func `Only a text that was encoded with its templates can be translated later`(
    encoding: Text.Encoding, english: String, translated: String
  ) throws {
    let text = ["send \(leader.english) to n\(2)", leader].joined(by: ", ")
    let data = try Language.using(translator) { try JSONEncoder(texts: encoding).encode(text) }
    let decoded = try JSONDecoder().decode(Text.self, from: data)
    #expect(decoded.english == english && korean(decoded) == translated)
  }

  @Test(
    arguments: [
      ("{0}(으)로", "n3", "n3으로"), ("{0}(으)로", "n1", "n1로"), ("{0}과(와)", "n1", "n1과"),
      ("`{0}`이(가)", ".concurrent", "`.concurrent`가"), ("'{0}'은(는)", "term", "'term'은"),
      ("{0}을(를)", "로컬 사건(17.673 ms)", "로컬 사건(17.673 ms)을"), ("사건({0})을(를)", "f(2)", "사건(f(2))을"),
      ("{0}을(를)", "(2, 3)", "(2, 3)을"), ("{0} %이(가)", "10", "10 %가"), ("{0}개을(를)", "3", "3개를"),
      ("{0}이(가)", "commit", "commit이"), ("{0}이(가)", "heartbeat", "heartbeat가"), ("{0}이(가)", "ack", "ack이"),
      ("{0}이(가)", "ping", "ping이"), ("{0}이(가)", "leader", "leader가"), ("{0}이(가)", "R", "R이"),
      ("{0}(으)로", "table", "table로"), ("{0}(으)로", "name", "name으로"),
      ("{0}이(가)", "\u{1B}[1mn2\u{1B}[0m", "\u{1B}[1mn2\u{1B}[0m가"), ("\"{0}\"을(를)", "", "\"\"를"),
    ] as [(String, String, String)])
  func `A particle agrees with the last word that is read aloud`(
    translation: String, value: String, shown: String
  ) {
    let text: Text = "about \(value)"
    #expect(text.rendered(by: Translator(language: "ko", catalog: ["about {0}": translation])) == shown)
  }
}
