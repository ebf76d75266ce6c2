import Foundation
import Testing

@Suite("The wording of what users read")
struct WordingTests {
  /// Words that have stood in for a standard term, each with that term.
  private static let replacements = [
    "(has|have) fallen|(leaders?|nodes?|instances?) falls?(?! (back|behind))": "crash",
    "(earlier|each|every|new|next|former) life": "incarnation",
    "heirs?|bequeath\\w*": "new owner, hand off", "reigns?": "term", "patience": "timeout",
    "in the calm": "without faults", "hurts?": "inject faults into", "doubled": "duplicated",
    "beats?": "heartbeat",
    "timer \\w* ?(runs out|rings)": "fires", "keepers?": "partition owner", "stand-ins?": "fallback replica",
    "under way|in hand": "in flight", "turn(ed|s)? away": "reject", "for good": "permanently",
    "planted bugs?": "mutant", "smaller runs?": "shrunk run", "forerunners?": "prerequisite",
    "pictures?": "diagram", "anew": "again", "mend(s|ed|ing)?": "fix", "whoever": "the actor's name",
    "heed(s|ed)?": "respect", "in the midst": "in the middle",
  ]

  private func dialect(in text: String) throws -> [String] {
    // Code, link targets, scenario ids and flags are released names.
    let skipped = try NSRegularExpression(
      pattern: #"`[^`\n]*`|\]\([^)]*\)|\b\d[A-Z]\.\w+|--[a-z-]+|[\w.]*/\S*"#)
    let prose = skipped.stringByReplacingMatches(
      in: text, range: NSRange(text.startIndex..., in: text), withTemplate: " ")
    return try Self.replacements.flatMap { pattern, term in
      try NSRegularExpression(pattern: "\\b(\(pattern))\\b", options: .caseInsensitive)
        .matches(in: prose, range: NSRange(prose.startIndex..., in: prose))
        .map { "\(NSString(string: prose).substring(with: $0.range)): write \(term)" }
    }
  }

  @Test func `The check finds a word in prose, and not in code`() throws {
    #expect(try dialect(in: "The heartbeat in `beat` is sent anew.") == ["anew: write again"])
  }

  @Test func `Handouts, the manual and help use the standard terms`() throws {
    let pages = try SourceFile.paths(in: "Labs", endingWith: ".md").filter { !$0.hasSuffix(".ko.md") }
    for path in try pages + ["README.md"] + SourceFile.paths(in: "Tests/LabTests/Help", endingWith: ".txt") {
      let text = try SourceFile.text(of: path).components(separatedBy: "```").enumerated()
        .filter { $0.offset.isMultiple(of: 2) || !$0.element.hasPrefix("swift") }.map(\.element).joined()
      #expect(try dialect(in: text) == [], "\(path)")
    }
  }

  @Test func `Messages use the standard terms`() throws {
    for path in try ["Sources", "Labs/LabKit"].flatMap({ try SourceFile.paths(in: $0, endingWith: ".swift") })
    {
      let messages = try SwiftLiterals.messages(in: SourceFile.text(of: path)).map(SwiftLiterals.withoutTags)
        .flatMap { $0.components(separatedBy: "\n") }.map { $0.trimmingCharacters(in: .whitespaces) }.filter(
          SwiftLiterals.isProse
        )
        // SQL comments, a settings key and a migration, which are stored.
        .filter { !$0.contains("-- ") && !$0.hasPrefix("pictures:") && !$0.hasPrefix("5 smaller") }
      #expect(try dialect(in: messages.joined(separator: "\n")) == [], "\(path)")
    }
  }
}
