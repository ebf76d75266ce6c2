import Checkers
import HTMLPages

/// The page that shows why a recorded history is illegal.
public enum HistoryPage {
  /// One HTML file that needs nothing else. `named` are the operations to draw if the violation has no counterexample of its own.
  public static func html(of violation: Violation, named: [Contradiction.Operation], file: String) throws
    -> String
  {
    try PageTemplate.fill(
      "history.html",
      with: [
        "file": PageText.markup(file), "property": PageText.markup(violation.requirement.title),
        "section": PageText.markup(violation.requirement.source), "evidence": PageText.markup(violation.seen),
        "history": violation.contradiction.map(HistoryDiagram.section) ?? HistoryDiagram.timeline(of: named),
      ])
  }
}
