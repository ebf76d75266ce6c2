import Localization
import Reports
import Testing

struct TranslatorTests {
  private let translator = Translator(
    language: "ko",
    catalog: Catalog.entries(
      in: #"""
        # A comment.
        msgid "n{0} voted for {1}."
        msgstr "n{0}이(가) "
        "{1}(으)로 투표했습니다."

        msgid "It lost \"{0}\"."
        msgstr "\"{0:raw}\"을(를) 잃었습니다."

        msgid "send {0} to n{1}"
        msgstr "n{1}에 {0:raw} 전송"

        msgid "{0} to {1}"
        msgstr "{0}~{1}"

        msgid "leader"
        msgstr "리더"

        msgid "term {0}"
        msgstr "텀 {0}"
        """#))

  @Test(arguments: [
    ("n1 voted for n3.", "n1이 n3으로 투표했습니다."), ("n2 voted for leader.", "n2가 리더로 투표했습니다."),
    ("  n2 voted for n1. It lost \"leader\".", "  n2가 n1로 투표했습니다. \"leader\"를 잃었습니다."),
    ("send ask (term 1, term 2, leader) to n2, leader", "n2에 ask (term 1, term 2, leader) 전송, 리더"),
    ("leader, term 3\nterm 4", "리더, 텀 3\n텀 4"),
    ("term limits are not ours", "term limits are not ours"), ("리더 (leader, term 1)", "리더 (leader, term 1)"),
  ])
  func `Messages are found in a line, and other text stays`(english: String, korean: String) {
    #expect(translator.translate(english) == korean)
  }

  @Test func `A page's text is translated and stays escaped, and its code is not`() {
    let page = "<html lang=\"en\"><p title=\"leader\">n1 voted for &lt;b&gt;.</p><script>a<b>leader</script>"
    #expect(
      PageTranslation(translator: translator).page(page)
        == "<html lang=\"ko\"><p title=\"리더\">n1이 &lt;b&gt;로 투표했습니다.</p><script>a<b>leader</script>")
  }
}
