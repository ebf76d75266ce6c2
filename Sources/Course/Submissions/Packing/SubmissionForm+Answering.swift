import CourseFolder
import Foundation

extension SubmissionForm {
  /// A form's text with one more answer, at the end of its section or under a new heading.
  package static func text(
    _ form: String, adding answer: String, to question: Question, in language: CourseLanguage
  ) -> String {
    // An answer must not begin a heading or a comment.
    let escaped = (answer.hasPrefix("#") ? "\\" : "") + answer.replacing("<!--", with: #"<\!--"#)
    var lines = form.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).map(String.init)
    if let heading = lines.lastIndex(where: { $0.hasPrefix("#") && Question(heading: $0) == question }) {
      let end = lines[(heading + 1)...].firstIndex { $0.hasPrefix("#") } ?? lines.count
      lines.insert(contentsOf: [escaped, ""], at: end)
    } else {
      lines += ["## " + question.title(language), "", escaped, ""]
    }
    return lines.joined(separator: form.contains("\r\n") ? "\r\n" : "\n")
  }
}
