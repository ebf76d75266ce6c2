import Foundation

/// The space-time diagram of a run: a line a node, time downwards, messages as arrows between the lines.
public enum SpaceTimeDiagram {
  /// The picture as one HTML file that needs nothing else.
  public static func html(_ picture: RunPicture) throws -> String {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    let data = PageText.data(json: try encoder.encode(picture.localized))
    let facts = picture.facts
    let title = PageText.markup("\(facts.property) – \(facts.scenario)")
    let place =
      "\(facts.title) · \(facts.nodeCount == 1 ? "1 node" : "\(facts.nodeCount) nodes") · seed \(facts.seed)"
    return try PageTemplate.fill(
      "space-time.html",
      with: [
        "title": title, "level": picture.beginsWithDecisive ? "decisive" : "all",
        "scenario": PageText.markup(facts.scenario), "place": PageText.markup(place),
        "property": PageText.markup(facts.property),
        "section": facts.section.map { " <small>\(PageText.markup($0))</small>" } ?? "",
        "evidence": PageText.markup(facts.evidence),
        "rule": facts.rule.map { "<p class=\"rule\"><b>The rule</b> \(PageText.prose($0))</p>" } ?? "",
        "history": facts.contradiction.map(HistoryDiagram.section) ?? "", "data": data,
        "messages": PageText.data(json: try encoder.encode(scriptMessages())),
      ])
  }

  /// The translations of the script's own texts, which it marks as `t("…")`.
  private static func scriptMessages() throws -> [String: String] {
    guard let translator = Language.translator else { return [:] }
    let keys = try ["space-time.js", "node-contents.js"].map(PageTemplate.text).joined().components(
      separatedBy: "t(\""
    ).dropFirst()
      .map { String($0.prefix { $0 != "\"" }) }
    return Dictionary(keys.compactMap { key in translator.catalog[key].map { (key, $0) } }) { first, _ in
      first
    }
  }
}
