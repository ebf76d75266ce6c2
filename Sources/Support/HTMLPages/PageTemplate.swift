import CourseFiles
import Foundation
import Platform

/// The HTML, CSS and JavaScript in `Labs/Pages`, put together into pages that need no other file.
public enum PageTemplate {
  /// Fills a template. `{{name}}` stands for the markup in `values`, and `{{name.css}}` or `{{name.js}}` for that file.
  /// `{{t:Some text}}` is a message to translate, and `{{language}}` is the code of the user's language.
  ///
  /// What is inserted is not searched for placeholders, so users' text stays text. The caller escapes it.
  public static func fill(_ template: String, with values: [String: String]) throws -> String {
    let parts = try text(of: template).components(separatedBy: "{{")
    return try parts.dropFirst().reduce(parts[0]) { page, part in
      guard let end = part.range(of: "}}") else { throw LabError("\(template) has a {{ without }}") }
      let name = String(part[..<end.lowerBound])
      return try page + (values[name] ?? markup(for: name))
        + part[end.upperBound...]
    }
  }

  /// The translations of the texts that scripts mark as `t("…")`, as JSON for a script element.
  package static func translations(for scripts: [String]) throws -> String {
    guard let translator = Language.translator else { return "{}" }
    let keys = try scripts.map(text).joined().components(separatedBy: "t(\"").dropFirst()
      .map { String($0.prefix { $0 != "\"" }) }
    let entries = keys.reduce(into: [String: String]()) { $0[$1] = translator.catalog[$1] }
    return try PageText.data(json: JSONEncoder(texts: .localized).encode(entries))
  }

  private static func markup(for name: String) throws -> String {
    if name == "language" { return PageText.markup(Language.translator?.language ?? "en") }
    if name.hasPrefix("t:") { return PageText.markup(Text(template: String(name.dropFirst(2)))) }
    // Foundation's trimming converts the whole script to UTF-16 and back.
    var content = try text(of: name).drop(while: \.isNewline)
    while content.last?.isNewline == true { content.removeLast() }
    return String(content)
  }

  /// The content of one file.
  public static func text(of file: String) throws -> String {
    try String(contentsOf: CourseFiles.folder().appendingPathComponent("Pages/" + file), encoding: .utf8)
  }
}
