import CourseFiles
import Foundation
import Localization
import Platform
import Testing

/// English in Cyrillic letters, for every template of the catalogs. A Latin word in its output is data, or was not translated.
package struct MadeUpLanguage: Sendable {
  /// Translates every template that has a Korean entry.
  package let translator: Translator
  /// Every three consecutive words of a template.
  private let phrases: Set<String>

  /// Commands, paths, scenario ids, seeds, digests, units and Swift's `print`, which are the same in every language.
  private static let neutral: String = [
    #"\blab (read [\w-]+|[a-z-]+)"#, #"--model \w+|--[a-z-]+"#, #"\S*\.(swift|html|jsonl?|md|gz)\b"#,
    #"\b[\dB][A-Z]\b(\.\w+)?"#, #"\b0x[\da-f]+|\b[\da-f]{12,}|\bweek\d\S*"#, #"\b(ms|[kKM]i?B)\b"#,
    #"\bprint: "#,
  ].joined(separator: "|")

  /// Reads the templates from the course files.
  package init() throws {
    let templates = try #require(Language.translator(for: "ko", courseFiles: CourseFiles.folder())).catalog
      .keys
    translator = Translator(
      language: "ko", catalog: Dictionary(uniqueKeysWithValues: templates.map { ($0, Self.spelling(of: $0)) })
    )
    phrases = Set(templates.flatMap(Self.phrases))
  }

  /// An English text in the made-up alphabet.
  package static func spelling(of text: String) -> String {
    let scalars = text.unicodeScalars.map { isLatin($0) ? Unicode.Scalar($0.value + 0x3CF) ?? $0 : $0 }
    return String(String.UnicodeScalarView(scalars))
  }

  /// A copy of the course files in which this language replaces Korean, for `LAB_COURSE_FILES`.
  package func courseFiles() throws -> URL {
    func quoted(_ text: String) -> String {
      "\"" + text.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"").replacing("\n", with: "\\n")
        + "\""
    }
    let folder = try Scratch.folder().appendingPathComponent("files")
    try FileManager.default.copySources(at: CourseFiles.folder().resolvingSymlinksInPath(), to: folder)
    // The runner's catalog takes precedence over the weeks'.
    try translator.catalog.map { "msgid \(quoted($0))\nmsgstr \(quoted($1))\n" }.joined()
      .write(to: folder.appendingPathComponent("Messages/ko.po"), atomically: true, encoding: .utf8)
    return folder
  }

  /// The Latin words of a text. A single letter, as in "n2", is not a word.
  package static func words(in text: String) -> Set<String> {
    Set(text.unicodeScalars.split { !isLatin($0) }.filter { $0.count > 1 }.map { String($0) })
  }

  /// The words of all strings and message arguments in a value. English prose that is passed as data does not count.
  package func data(in value: Any) -> Set<String> {
    var strings: Set<String> = []
    func collect(_ value: Any) {
      switch value {
      case let text as Text: strings.formUnion(text.values)
      case let string as String: strings.insert(string)
      case is [UInt8], is [Int]: break
      default: for child in Mirror(reflecting: value).children { collect(child.value) }
      }
    }
    collect(value)
    // A message between nodes, "kind (detail)", and a request in a field, "words (c1.6)", are described by the program.
    let data = strings.filter {
      phrases.isDisjoint(with: Self.phrases(in: $0))
        || $0.wholeMatch(of: /\w+ \(.*\)|[\w ]+ \(c\d+\.\d+\)/) != nil
    }
    return Set(data.flatMap(Self.words))
  }

  /// The lines with Latin words that are not among `data`, each after those words.
  package static func untranslated(in text: String, data: Set<String>) throws -> [String] {
    let pattern = try NSRegularExpression(pattern: neutral)
    return Set(text.pieces(around: "\n")).sorted().compactMap { line in
      let rest = pattern.stringByReplacingMatches(
        in: line, range: NSRange(line.startIndex..., in: line), withTemplate: " ")
      let unknown = words(in: rest).subtracting(data).filter { word in
        // A line may be cut in the middle of a word.
        !(line.contains(word + "…") && (word.count < 3 || data.contains { $0.hasPrefix(word) }))
      }
      return unknown.isEmpty ? nil : "\(unknown.sorted()): \(line)"
    }
  }

  /// What a page shows: the text between its tags, its labels, and the descriptions in its script's data.
  package static func text(ofPage html: String) throws -> String {
    let pieces = html.pieces(around: "<script")
    var texts: [String] = []
    for element in pieces[0].pieces(around: "<")
    where !["style", "kbd"].contains(where: element.hasPrefix) {
      texts.append(String(element.drop { $0 != ">" }.dropFirst()))
      let parts = element.pieces(around: "\"")
      for (name, value) in zip(parts, parts.dropFirst())
      where ["label=", "description=", "placeholder="].contains(where: name.hasSuffix) {
        texts.append(value)
      }
    }
    for piece in pieces where piece.prefix(60).contains("id=\"picture\"") {
      let json = piece.utf8.drop { $0 != UInt8(ascii: "{") }.prefix { $0 != UInt8(ascii: "<") }
      texts += try descriptions(in: JSONSerialization.jsonObject(with: Data(json)), key: "")
    }
    return ["&lt;", "&gt;", "&quot;", "&amp;"].reduce(texts.joined(separator: "\n")) {
      $0.pieces(around: $1).joined(separator: " ")
    }
  }

  private static func descriptions(in json: Any, key: String) -> [String] {
    switch json {
    case let text as String:
      ["words", "note", "notes", "logChange", "result", "request", "property"].contains(key) ? [text] : []
    case let list as [Any]: list.flatMap { descriptions(in: $0, key: key) }
    case let object as [String: Any]: object.flatMap { descriptions(in: $0.value, key: $0.key) }
    default: []
    }
  }

  private static func isLatin(_ scalar: Unicode.Scalar) -> Bool { (97...122).contains(scalar.value | 32) }

  private static func phrases(in text: String) -> [String] {
    let words = text.split(separator: " ")
    return words.indices.dropLast(2).map { words[$0...$0 + 2] }
      .filter { $0.allSatisfy { $0.unicodeScalars.allSatisfy(isLatin) } }.map { $0.joined(separator: " ") }
  }
}
