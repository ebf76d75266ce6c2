import CourseFolder
import Curriculum
import Foundation
import Localization
import Runner
import TestSupport
import Testing

struct ShippedExerciseTests {
  private static let parent = LabProcess.repository.appendingPathComponent("Labs/exercises")

  @Test(arguments: try FileManager.default.contentsOfDirectory(atPath: parent.path))
  func `Its manifest is current, and its texts are translated`(name: String) throws {
    let original = ExerciseFolder(Self.parent.appendingPathComponent(name))
    let copy = try original.copy(into: Scratch.folder(), withPrivateChecks: true)
    let suite = try Curriculum.Suite(ExerciseFolder(copy))
    #expect(
      FileManager.default.contentsEqual(
        atPath: copy.path + "/manifest.json", andPath: original.url.path + "/manifest.json"),
      "update it with: LAB_COURSE_FILES=$PWD/Labs lab verify \(name)")

    let catalogs = try [copy, Self.parent.deletingLastPathComponent()].flatMap {
      Catalog.entries(in: try String(contentsOfFile: $0.path + "/Messages/ko.po", encoding: .utf8)).keys
    }
    let titles = [suite.title] + suite.stages.flatMap { [$0.title] + $0.scenarios.map(\.title) }
    let messages = original.sources["checks.py", default: ""].matches(of: /"([^"\n]*\{0\}[^"\n]*)"/).map {
      String($0.1)
    }
    let texts = (titles + suite.requirements.flatMap { [$0.title, $0.sentence] }).map(\.english) + messages
    #expect(!messages.isEmpty && Set(texts).subtracting(catalogs) == [])
    for stage in suite.stages {
      let english = try Handout(suite, .english)
      let korean = try Handout(suite, .korean)
      #expect(try english.part(stage) != korean.part(stage) && english.hints(stage) != korean.hints(stage))
    }
  }
}
