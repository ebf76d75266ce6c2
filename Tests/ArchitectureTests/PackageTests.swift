import Foundation
import Testing

@Suite("The modules and their groups")
struct PackageTests {
  /// The other groups whose modules a group may import. Each comes after those.
  private static let groups: KeyValuePairs<String, Set<String>> = [
    "Support": [],
    "Simulation": ["Support"],
    "Explanation": ["Simulation", "Support"],
    "Live": ["Simulation", "Support"],
    "Course": ["Live", "Explanation", "Simulation", "Support"],
    "Weeks": ["Course", "Live", "Explanation", "Simulation", "Support"],
    "Grading": ["Course", "Explanation", "Simulation", "Support"],
    "Workshop": ["Course", "Grading", "Simulation", "Support"],
    "lab": ["Workshop", "Grading", "Weeks", "Course", "Live", "Explanation", "Simulation", "Support"],
    "labbridge": ["Simulation"],
    "labdev": ["Weeks", "Course", "Explanation", "Simulation", "Support"],
  ]

  private let modules: [Module]

  init() throws { modules = try Module.all.get() }

  /// The package's modules that some modules depend on, directly or not.
  private func closure(of names: Set<String>) -> [Module] {
    let more = modules.filter { names.contains($0.name) }.reduce(names) { $0.union($1.declared) }
    return more == names ? modules.filter { names.contains($0.name) } : closure(of: more)
  }

  @Test func `Each target declares exactly the modules that it imports`() throws {
    let toolchain: Set<String> = [
      "Dispatch", "Foundation", "Glibc", "Synchronization", "Testing",
    ]
    #expect(modules.count > 40)
    for module in modules {
      let imported = Set(try module.files().flatMap(\.imports).map(String.init)).subtracting(toolchain)
      // TemporaryFolder works by being linked.
      let declared = module.declared.subtracting(["TemporaryFolder"])
      #expect(imported.subtracting(declared) == [], "add them to \(module.name) in Package.swift")
      #expect(declared.subtracting(imported) == [], "remove them from \(module.name) in Package.swift")
    }
  }

  @Test func `The groups have no cycle`() {
    for (index, group) in Self.groups.enumerated() {
      #expect(group.value.subtracting(Self.groups.prefix(index).map(\.key)) == [], "\(group.key)")
    }
  }

  @Test func `Support does not depend on the engine`() {
    let needed = closure(of: Set(modules.filter { $0.group == "Support" }.map(\.name)))
    #expect(needed.filter { $0.group != "Support" }.map(\.name) == ["CourseFiles"])
  }

  @Test func `A group imports only the groups that it builds on`() throws {
    for module in modules {
      guard let group = module.group else { continue }
      let allowed = try #require(
        Self.groups.first { $0.key == group }?.value, "\(module.path) is in no group"
      ).union([group])
      let used = modules.filter { module.declared.contains($0.name) }.compactMap(\.group)
      #expect(Set(used).subtracting(allowed) == [], "\(module.name)")
    }
  }

  @Test func `The simulation needs no screen, page, database or course file`() {
    let needed = closure(of: Set(modules.filter { $0.group == "Simulation" }.map(\.name)))
    #expect(
      Set(needed.filter { $0.group != "Simulation" }.map(\.name)) == [
        "LabKit", "LinuxCalls", "Localization", "Platform",
      ])
  }

  @Test func `Student commands need no grading module`() throws {
    let imported = try SourceFile.all(in: "Sources/lab/Student").flatMap(\.imports).map(String.init)
    #expect(imported.contains("StudentCommands"))
    let grading = closure(of: Set(imported)).filter { $0.group == "Grading" }
    #expect(grading.map(\.name) == [])
  }

  @Test func `The architecture page names every module`() throws {
    let page = try SourceFile.text(of: "Labs/Manual/Contributor/architecture.md")
    let names = modules.filter { $0.group != nil && !$0.path.contains("/Weeks/") }.map(\.name)
    #expect(names.filter { !page.contains("`\($0)`") } == [])
  }
}
