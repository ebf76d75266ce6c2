import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import TestSupport
import Testing
import Weeks

struct HandoutExampleTests {
  @Test(
    "the examples on a week's API page compile",
    arguments: Suites.all.filter { $0.kind != .introduction }.map(\.week))
  func apiExamples(week: String) throws {
    let suite = try #require(Suites.all.first { $0.week == week })
    let code = try CourseLanguage.allCases.map { language in
      try HandoutPage("Handout/api", of: suite, language).fences.filter { $0.language == "swift" }.map(
        \.text)
    }
    #expect(code[0].count >= 2 && code[0] == code[1])
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-api-\(UUID())")
    try CompiledLabKit.write(from: HandoutPage.labs.appendingPathComponent("LabKit"), to: folder)
    let file = folder.path + "/Examples.swift"
    try (["import LabKit"] + code[0]).joined(separator: "\n").write(
      toFile: file, atomically: true, encoding: .utf8)
    try Tool.output(of: [
      "swiftc", "-typecheck", "-parse-as-library", "-swift-version", "6", "-I", folder.path, file,
    ])
  }
}
