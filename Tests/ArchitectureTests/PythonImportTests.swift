import Foundation
import Testing

struct PythonImportTests {
  /// Imports in functions and under `TYPE_CHECKING` count too.
  @Test(arguments: ["labchecks", "labkit/_host"])
  func `The modules of a Python package have no import cycle`(package: String) throws {
    let root = "Labs/Python/"
    var imports: [String: Set<String>] = [:]
    for path in try SourceFile.paths(in: root + package, endingWith: ".py")
    where !path.hasSuffix("__init__.py") {
      let module = path.dropFirst(root.count).dropLast(3).replacing("/", with: ".")
      let statements = try SourceFile.text(of: path).matches(of: /from ([\w.]+) import ([\w, ]+)/)
      imports[String(module)] = Set(
        statements.flatMap { match in
          [String(match.1)] + match.2.split(separator: ", ").map { "\(match.1).\($0)" }
        })
    }
    #expect(imports.count > 10)
    while let leaf = imports.first(where: { $0.value.isDisjoint(with: imports.keys) }) {
      imports[leaf.key] = nil
    }
    #expect(imports.keys.sorted() == [])
  }
}
