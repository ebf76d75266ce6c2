import CourseFolder
import Distribution
import Foundation
import Languages
import Platform
import TestSupport
import Testing

/// Renders the repository's pages with GitHub's own renderer.
@Suite("Pages in a Markdown viewer")
struct MarkdownViewerTests {
  private static let pages =
    ["README.md"]
    + ["Labs", "Solutions", "Tests/Mutants", "Tests/Designs"].flatMap { folder in
      ((try? SourceFiles.all(in: LabProcess.repository.appendingPathComponent(folder))) ?? [])
        .filter { $0.hasSuffix(".md") }.map { "\(folder)/\($0)" }
    }
  private static let rawHTML = "<!-- raw HTML omitted -->"

  /// What a reader would see wrong on a page in `folder`.
  private func problems(in page: String, folder: URL) throws -> [String] {
    let html = try MarkdownHTML.render(page)
    let prose = try html.replacingMatches(of: "(?s)<code.*?</code>") { _ in "" }
    var found = try prose.allMatches(of: #".{0,30}(\*|`|<del>|&lt;!--|--&gt;|\]\(|^\|).{0,30}"#).map { $0[0] }
    // GitHub takes the text between two dollar signs for a formula.
    found += try prose.allMatches(of: #"\$\S[^$\n]*\S\$"#).map { $0[0] }
    // A cell that has a vertical bar is split, and the viewer drops the row's last cells.
    for table in try page.allMatches(of: #"(?m)^\|.*\|\n\| *:?---.*\n(\|.*\n)+"#) {
      let rows = table[0].split(separator: "\n")
      let bars = rows.map { $0.replacing("\\|", with: "").count { $0 == "|" } }
      found += zip(rows, bars).filter { $1 != bars[0] }.map { String($0.0) }
    }
    for link in try html.allMatches(of: ##"<(?:a href|img src)="([^"#]*)#?([^"]*)""##)
    where !link[1].contains(":") {
      let file = folder.appendingPathComponent(link[1]).standardizedFileURL
      if !FileManager.default.fileExists(atPath: file.path) {
        found.append("dead link \(link[1])")
      } else if !link[2].isEmpty {
        let target =
          link[1].isEmpty ? html : try MarkdownHTML.render(String(contentsOf: file, encoding: .utf8))
        if !target.contains(" id=\"\(link[2].removingPercentEncoding ?? "")\"") {
          found.append("dead anchor \(link[2])")
        }
      }
    }
    guard page.contains("<!--") else {
      return found + (html.contains(Self.rawHTML) ? ["text that is taken for HTML"] : [])
    }
    let forViewer = try page.replacingMatches(of: "<!-- lab: .*? -->") { _ in "" }
    let swift = try MarkdownHTML.render(PageRenderer(ProgrammingLanguages.standard).render(forViewer))
    func words(_ html: String) -> [Substring] {
      html.pieces(around: "<p>").flatMap { $0.pieces(around: "</p>") }
        .flatMap { $0.split(whereSeparator: \.isWhitespace) }
    }
    let (seen, expected) = (words(html.pieces(around: Self.rawHTML).joined()), words(swift))
    let same = zip(seen, expected).prefix { $0 == $1 }.count
    return seen == expected
      ? found
      : found + ["not Swift's page from: " + expected.dropFirst(same).prefix(12).joined(separator: " ")]
  }

  @Test(arguments: pages)
  func `A page shows Swift's text once, and has no dead link`(path: String) throws {
    let file = LabProcess.repository.appendingPathComponent(path)
    let found = try problems(
      in: String(contentsOf: file, encoding: .utf8), folder: file.deletingLastPathComponent())
    #expect(found == [])
  }

  @Test(arguments: [
    "A node is a <!-- swift -->struct<!-- /swift --><!-- python -->an object<!-- /python -->.",
    "<!-- swift -->`nil`<!-- /swift --> at first", "```sh\nlab start<!-- python:  --python -->\n```",
    "[Open](../../.lab/pictures/1A.1.html)", "[Limits](README.md#no-such-heading)", "![A diagram](none.png)",
    "2~5초, 3~4개", "**굵게(bold)**는", "lab test <stage>", "| a |\n| --- |\n| `1|2` |\n",
  ])
  func `Each kind of mistake is found`(page: String) throws {
    #expect(try problems(in: page, folder: LabProcess.repository) != [])
  }
}
