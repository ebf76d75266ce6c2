import Checkers
import Diagnosis
import Foundation
import HTMLPages

/// The space-time diagram of a run: a line a node, time downwards, messages as arrows between the lines.
public enum SpaceTimeDiagram {
  /// The page of a run that another machine has encoded.
  package static func html(json: Data) throws -> String {
    let run = try JSONDecoder().decode(RunPicture.self, from: json)
    // The page's script makes a lane for each node.
    guard (1...1_000).contains(run.facts.nodeCount) else { throw CocoaError(.fileReadCorruptFile) }
    return try html(run)
  }

  /// The picture as one HTML file that needs nothing else.
  public static func html(_ picture: RunPicture) throws -> String {
    let encoder = JSONEncoder(texts: .localized)
    let data = try PageText.data(json: encoder.encode(picture))
    let facts = picture.facts
    let title = PageText.markup("\(facts.headline) – \(facts.scenario)")
    let nodes: Text = facts.nodeCount == 1 ? "1 node" : "\(facts.nodeCount) nodes"
    let place = [facts.title, nodes, "seed \(facts.seed)"].joined(by: " · ")
    let findings = ((picture.violation.findings ?? []) + (picture.violation.state ?? [])).map {
      "<li>\(PageText.prose($0))</li>"
    }.joined()
    return try PageTemplate.fill(
      "space-time.html",
      with: [
        "title": title, "level": picture.beginsWithDecisive ? "decisive" : "all",
        "scenario": PageText.markup(facts.scenario), "place": PageText.markup(place),
        "property": PageText.markup(facts.headline),
        "section": facts.section.map { " <small>\(PageText.markup($0))</small>" } ?? "",
        "evidence": PageText.markup(facts.evidence),
        "expected": facts.expected.map { "<p class=\"expected\">\(PageText.prose("Expected: \($0)"))</p>" }
          ?? "",
        "rule": facts.rule.map {
          "<p class=\"rule\"><b>\(PageText.markup("The rule"))</b> \(PageText.prose($0))</p>"
        } ?? "",
        "findings": findings.isEmpty ? "" : "<ul class=\"findings\">\(findings)</ul>",
        "isProgress": String(facts.kind == .progress),
        "history": facts.contradiction.map(HistoryDiagram.section) ?? "", "data": data,
        "messages": try PageTemplate.translations(
          for: ["space-time.js", "node-contents.js", "handler-code.js"]),
      ])
  }
}
