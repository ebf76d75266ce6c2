import Curriculum
import Foundation
import Languages
import Platform

/// The images that a page of an exercise shows or links to.
struct PageImages {
  private static let suffixes: [String] = ["png", "jpg", "jpeg", "gif", "svg", "webp"]
  /// The target of an inline link, of a reference definition, or of an `img` element.
  private static let link: NSRegularExpression? = try? NSRegularExpression(
    pattern: #"(?:\]\(\h*<?|^\h*\[[^\]\n]+\]:\h*<?|\bsrc=["'])([^"'<>():\n]+?\.(?:"#
      + suffixes.joined(separator: "|") + #"))(?=[\s"'>)#?]|$)"#,
    options: [.caseInsensitive, .anchorsMatchLines])

  private let text: NSString
  /// Each link's target, and its path in the exercise's folder.
  private let links: [(range: NSRange, path: String)]

  /// Finds the images of the page that has this path in the exercise's folder.
  init(in page: String, at path: String) {
    let text = NSString(string: page)
    let matches = Self.link?.matches(in: page, range: NSRange(location: 0, length: text.length)) ?? []
    self.text = text
    links = matches.map { match in
      let target = text.substring(with: match.range(at: 1))
      return (match.range(at: 1), Self.resolving(target.removingPercentEncoding ?? target, from: path))
    }
  }

  /// Their paths in the exercise's folder. One that is outside of it begins with ".." or "/".
  var paths: [String] { links.map(\.path) }

  /// Whether a file's name is that of an image.
  static func isImage(_ path: String) -> Bool {
    suffixes.contains { path.lowercased().hasSuffix("." + $0) }
  }

  /// The page with each image's target replaced.
  func page(withTargets target: (String) -> String) -> String {
    links.reversed().reduce(text) {
      NSString(string: $0.replacingCharacters(in: $1.range, with: target($1.path)))
    }
    .description
  }

  private static func resolving(_ target: String, from page: String) -> String {
    guard !target.hasPrefix("/") else { return target }
    var parts = Array(page.split(separator: "/").dropLast())
    for part in target.split(separator: "/") where part != "." {
      let leavesFolder = part == ".." && parts.last.map { $0 != ".." } == true
      if leavesFolder { parts.removeLast() } else { parts.append(part) }
    }
    return parts.joined(separator: "/")
  }
}

extension ExerciseFolder {
  /// The paths of the images that students get: those that a page links to, and all in `Handout`.
  package func imagePaths() throws -> [String] {
    let files = try SourceFiles.all(in: url)
    let linked = Set(try imageLinks(among: files).map(\.image))
    return files.filter { path in
      let isWanted = linked.contains(path) || path.hasPrefix("Handout/")
      return isWanted && PageImages.isImage(path) && !Self.isInPrivateFolder(path)
    }
  }

  /// The links to images that students would not get.
  package func brokenImageLinks() throws -> [(page: String, image: String)] {
    let images = try imagePaths()
    return try imageLinks(among: SourceFiles.all(in: url)).filter { !images.contains($0.image) }
  }

  private func imageLinks(among files: [String]) throws -> [(page: String, image: String)] {
    try files.filter { Starter.isPage($0) && Self.isInPageOrCode($0) }.flatMap { page in
      PageImages(in: try FileText.withUnixLineEnds(of: url.appendingPathComponent(page)), at: page).paths
        .map { (page, $0) }
    }
  }
}
