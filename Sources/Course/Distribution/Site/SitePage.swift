import CourseFolder
import HTMLPages
import Languages

/// One page of the site as HTML, with its navigation. All links are relative, so the site works from any folder or address.
struct SitePage {
  let page: SiteEdition.Page
  let edition: SiteEdition
  let editions: [SiteEdition]
  let siteTitle: String
  /// The way from the page's file to the top of the site: "../../".
  let root: String

  private var section: [SiteEdition.Page] {
    edition.sections.first { $0.contains { $0.path == page.path } } ?? []
  }

  /// The whole document.
  func html() throws -> String {
    try PageTemplate.fill(
      "site.html",
      with: [
        "root": root, "home": root + edition.folder + edition.front.path,
        "course": PageText.markup(siteTitle),
        "title": PageText.markup(section.isEmpty ? siteTitle : "\(page.title) – \(siteTitle)"),
        "choices": choices(), "contents": contents(), "body": try body(),
      ])
  }

  private func body() throws -> String {
    try MarkdownHTML.render(page.markdown)
      .replacingMatches(of: #"(?s)<a href="([^"]*)">(.*?)</a>|<code>lab read ([\w-]+)</code>"#) { match in
        guard match[3].isEmpty else { return link(toPageNamed: match[3], match[0]) ?? match[0] }
        return link(to: match[1], match[2])
      }
      .replacing("<img src=\"\(Manual.imageFolder)/", with: "<img src=\"\(root)\(Manual.imageFolder)/")
  }

  /// Points a link of the Markdown to its place in the site.
  private func link(to target: String, _ label: String) -> String {
    if target.contains("://") || target.hasPrefix("#") { return anchor(target, label) }
    if target.hasPrefix(Manual.imageFolder + "/") { return anchor(root + target, label) }
    if target.hasPrefix(Handout.diagramFolder) {
      let file = target.dropFirst(Handout.diagramFolder.count)
      return anchor(root + CourseSite.diagramFolder(of: edition.language) + file, label)
    }
    guard let match = target.wholeMatch(of: /(?:Handout\/)?([a-z-]+|[A-Z\d]+)(?:\.ko)?\.md(#.*)?/) else {
      return anchor(root + edition.folder + target, label)
    }
    // The site does not have the pages for instructors and contributors.
    return link(toPageNamed: String(match.1), fragment: String(match.2 ?? ""), label)
      ?? "\(label) (<code>lab read \(match.1)</code>)"
  }

  private func link(toPageNamed name: String, fragment: String = "", _ label: String) -> String? {
    let meansNodeAPI = name == "api" && !section.contains { $0.name == name }
    return (section + edition.sections.joined()).first { $0.name == (meansNodeAPI ? Manual.nodeAPI : name) }
      .map {
        anchor(root + edition.folder + $0.path + fragment, label)
      }
  }

  private func anchor(_ target: String, _ label: String, isCurrent: Bool = false) -> String {
    "<a href=\"\(target)\"\(isCurrent ? " aria-current=\"page\"" : "")>\(label)</a>"
  }

  /// Every section's first page, and all pages of this section.
  private func contents() -> String {
    func item(_ other: SiteEdition.Page) -> String {
      "<li>"
        + anchor(
          root + edition.folder + other.path, PageText.markup(other.title), isCurrent: other.path == page.path
        )
    }
    return edition.sections.map { pages in
      let isOpen = pages[0].path == section.first?.path
      return item(pages[0])
        + (isOpen ? "<ul>\(pages.dropFirst().map { item($0) + "</li>" }.joined())</ul>" : "")
        + "</li>"
    }.joined(separator: "\n")
  }

  /// Links to this page in the other languages and programming languages.
  private func choices() -> String {
    func group(_ others: [SiteEdition], _ label: (SiteEdition) -> String) -> String {
      guard others.count > 1 else { return "" }
      let links = others.map { other in
        // Each programming language has an introduction that is named after it.
        let path = page.path.replacing(
          "/\(edition.programmingLanguage.id).html", with: "/\(other.programmingLanguage.id).html")
        // An exercise need not exist in every programming language.
        let target = other.sections.joined().first { $0.path == path } ?? other.front
        return anchor(
          root + other.folder + target.path, label(other), isCurrent: other.folder == edition.folder)
      }
      return "<span class=\"choice\">\(links.joined())</span>"
    }
    return group(editions.filter { $0.language == edition.language }, \.programmingLanguage.name)
      + group(editions.filter { $0.programmingLanguage.id == edition.programmingLanguage.id }) {
        $0.language.nativeName
      }
  }
}
