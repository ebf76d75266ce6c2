import Curriculum
import Distribution
import Foundation
import Languages
import TestSupport
import Testing
import Weeks

@Suite("lab package --site")
struct SiteTests {
  private static let title = "Systems *1* <script>"

  private func site() throws -> URL {
    try Fixture.folder(named: "site") { folder in
      try Data("course: '\(Self.title)'\ntime_zone: UTC\n".utf8).write(
        to: folder.appendingPathComponent("course.yaml"))
      let said = try LabProcess.run("package", "--site", "site", in: folder)
      try #require(said.status == 0, "\(said.errors)")
    }.appendingPathComponent("site").standardizedFileURL
  }

  private func text(_ path: String, in site: URL) throws -> String {
    try String(contentsOf: site.appendingPathComponent(path), encoding: .utf8)
  }

  /// Follows every link from the front page. Returns the files that were reached, and expects no dead link.
  private func crawl(_ site: URL) throws -> Set<String> {
    var (reached, waiting): (Set<String>, [String]) = (["index.html"], ["index.html"])
    while let path = waiting.popLast() {
      // A diagram is one file without links.
      guard path.hasSuffix(".html"), !path.contains("/diagrams/") else { continue }
      let links = try text(path, in: site).allMatches(of: ##"<\w+ [^>]*(?:href|src)="([^"#]*)#?([^"]*)""##)
      for link in links where !link[1].contains(":") {
        #expect(!link[1].hasPrefix("/"), "\(path) works only at the top of a server")
        var parts = path.split(separator: "/").dropLast(link[1].isEmpty ? 0 : 1)
        for part in link[1].split(separator: "/") {
          if part == ".." {
            try #require(parts.popLast() != nil, "\(path): \(link[1])")
          } else {
            parts.append(part)
          }
        }
        let target = parts.joined(separator: "/")
        if reached.insert(target).inserted {
          try #require(
            FileManager.default.fileExists(atPath: "\(site.path)/\(target)"), "\(path): \(link[1])")
          waiting.append(target)
        }
        if let id = link[2].removingPercentEncoding, !id.isEmpty {
          #expect(try text(target, in: site).utf8.contains(" id=\"\(id)\"".utf8), "\(path): \(link[0])")
        }
      }
    }
    return reached
  }

  @Test func `The front page leads to every page and diagram, and no link is dead`() throws {
    let site = try site()
    let reached = try crawl(site)
    #expect(try SourceFiles.all(in: site).filter { $0.hasSuffix(".html") && !reached.contains($0) } == [])
    #expect(reached.count { $0.hasPrefix("ko/diagrams/") } > 100)
    for suite in Suites.all where suite.kind != .introduction {
      for stage in suite.stages.map(\.id) {
        let pages = ["en/swift", "en/python", "ko/swift", "ko/python"].map {
          "\($0)/\(suite.week)/\(stage).html"
        }
        #expect(reached.isSuperset(of: pages), "\(stage)")
      }
    }
  }

  @Test func `Each edition has its own language and code, and the course's name stays text`() throws {
    let site = try site()
    let (swift, python) = try (
      text("en/swift/week1/1A.html", in: site), text("ko/python/week1/1A.html", in: site)
    )
    #expect(swift.contains("mutating func reset") && !swift.contains("def reset"))
    #expect(python.contains("def reset") && !python.contains("mutating func") && python.contains(">목차<"))
    #expect(try text("ko/diagrams/1A.1.html", in: site).contains("lang=\"ko\""))
    #expect(try text("en/diagrams/1A.1.html", in: site).contains("lang=\"en\""))
    let front = try text("index.html", in: site)
    #expect(front.contains("Systems *1* &lt;script&gt;</h1>") && !front.contains("<script"))
  }

  @Test func `It has no solution code, notes or pages for instructors`() throws {
    let (site, secrets) = try (site(), SolutionPassages())
    let paths = try SourceFiles.all(in: site).filter { $0.hasSuffix(".html") && !$0.contains("/diagrams/") }
    #expect(paths.filter { $0.contains(/instructor|notes|\bgrading|teaching/) } == [])
    func sources(ofCodeIn html: String) throws -> [String] {
      let entities = ["lt": "<", "gt": ">", "quot": "\"", "amp": "&"]
      return secrets.sources(
        ofPassagesIn: try html.replacingMatches(of: #"<[^>]*>|&(\w+);"#) { entities[$0[1]] ?? "" })
    }
    // The Korean pages have the same code.
    for path in paths where path.hasPrefix("en/") {
      #expect(try sources(ofCodeIn: text(path, in: site)) == [], "\(path)")
    }
    let passage = try #require(secrets.sources.keys.min())
    let leak = passage.replacing("&", with: "&amp;").replacing("<", with: "&lt;")
    #expect(try sources(ofCodeIn: "<pre><code>\(leak)</code></pre>") != [])
  }

  @Test func `Options select one edition, which replaces an earlier site and keeps other files`() throws {
    let folder = try Scratch.folder()
    let line = "mkdir -p site/en && touch site/lab-site.css site/en/old.html site/CNAME"
    try #require(try LabProcess.shell(line, in: folder).status == 0)
    let said = try LabProcess.run("package", "--site", "site", "--python", "--language", "ko", in: folder)
    try #require(said.status == 0, "\(said.errors)")
    let site = folder.appendingPathComponent("site")
    #expect(
      try FileManager.default.contentsOfDirectory(atPath: site.path).sorted() == [
        "CNAME", "Images", "index.html", "ko", "lab-site.css",
      ])
    #expect(try crawl(site).filter { $0.hasSuffix("/1A.html") } == ["ko/python/week1/1A.html"])
  }
}
