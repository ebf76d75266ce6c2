import Decisions
import Diagnosis
import Foundation
import GradePolicy
import HTMLPages
import Platform
import Settings
import SharedRecords
import Stories

/// What to reteach: a section of the class report, and pages without names for a projector.
struct ReteachingPages {
  private static let maxRequirements: Int = 5

  /// The pages to write into a folder beside the report, by file name.
  private(set) var files: [String: String] = [:]
  /// One for each assignment in which a requirement was broken.
  private(set) var sections: [String] = []

  /// - Parameter folder: The name of the folder, for the report's links.
  init(_ grades: ClassGrades, assignments: [GradeItem], folder: String, from open: OpenGradebook) throws {
    for item in assignments {
      let graded = grades.rows.count { $0.grade(in: item).stages.contains { $0.digest != nil } }
      guard graded > 0 else { continue }
      let broken = BrokenRequirement.all(in: item, of: grades, scores: try open.scores(of: item))
      guard !broken.isEmpty else { continue }
      var (rows, slides): ([String], [String]) = ([], [])
      var hasDiagram = false
      for (index, requirement) in broken.prefix(Self.maxRequirements).enumerated() {
        let example = try AnonymousExample.of(requirement, from: open)
        let diagram = "\(item.name).\(index + 1).html"
        files[diagram] = try example?.picture.map { try SpaceTimeDiagram.html($0) }
        hasDiagram = hasDiagram || files[diagram] != nil
        rows.append(Self.markup(requirement, of: graded, example, diagram: [folder, diagram]))
        slides.append(Self.markup(requirement, of: graded, example, diagram: [diagram]))
      }
      files[item.name + ".html"] = try GradingPage.html(
        title: "Common mistakes in \(item.label)", setting: [grades.settings.course],
        body: slides.map { "<section class=\"slide\">\($0)</section>" })
      let release = GradingPage.code("lab grade --release --assignment \(item.name)")
      sections.append(
        """
        <section>
        <h2>What to reteach: \(PageText.markup(item.label))</h2>
        <p>Requirements that students broke: \(broken.count). These are the most common.
        \(Self.link("Project them without names", to: [folder, item.name + ".html"])).
        \(hasDiagram ? "" : "For diagrams, write this report again after \(release).")</p>
        \(rows.joined(separator: "\n"))
        </section>
        """)
    }
  }

  private static func markup(
    _ broken: BrokenRequirement, of graded: Int, _ example: AnonymousExample?, diagram: [String]
  ) -> String {
    var lines = ["There is no example: its failures are in private scenarios, or mention their authors."]
    if let example {
      lines = [
        "Example from \(GradingPage.code(example.score.scenario)): \(PageText.markup(example.score.title))",
        PageText.markup(example.message),
      ]
      if let picture = example.picture {
        lines.append(link("Diagram of the run (\(picture.events.count) events)", to: diagram))
      }
    }
    return """
      <h3>\(broken.studentCount) of \(graded.counted("student")): \(PageText.markup(broken.title))</h3>
      <p>\(PageText.markup(broken.sentence))</p>
      <p class="run">\(lines.joined(separator: "<br>"))</p>
      """
  }

  private static func link(_ text: String, to path: [String]) -> String {
    let allowed = CharacterSet.alphanumerics.union(["-", ".", "_"])
    let address = path.compactMap { $0.addingPercentEncoding(withAllowedCharacters: allowed) }.joined(
      separator: "/")
    return "<a href=\"\(address)\">\(text)</a>"
  }
}
