import Foundation
import TestSupport
import Testing

struct DiagramCacheTests {
  private func page(cache: URL, language: String = "en") throws -> String {
    let course = Term(in: try Scratch.folder())
    let started = try LabProcess.run(
      "start", "week4", "--language", language, in: course.folder, environment: ["XDG_CACHE_HOME": cache.path]
    )
    try #require(started.status == 0, "\(started.errors)")
    return try course.read(".lab/pictures/4A.1.html")
  }

  @Test func `Diagrams are rendered once per language, and again if the cache is outdated or unusable`()
    throws
  {
    let cache = Term(in: try Scratch.folder())
    let original = try page(cache: cache.folder)
    #expect(try page(cache: cache.folder, language: "ko") != original)
    try cache.shell("sed -i 's/<title>/<title>cached/g' lab/diagrams/*")
    #expect(try page(cache: cache.folder).contains("<title>cached"))
    try cache.shell(#"sed -i 's/"version":"/&old/' lab/diagrams/*"#)
    #expect(try page(cache: cache.folder) == original)
    try cache.shell("truncate --size 100 lab/diagrams/*")
    #expect(try page(cache: cache.folder) == original)
    #expect(try page(cache: URL(fileURLWithPath: "/dev/null")) == original)
  }
}
