import Builds
import Checkers
import CourseFolder
import Curriculum
import Diagnosis
import Foundation
import Runner
import Stories
import TestSupport
import Testing
import WeekDiagrams
import Weeks

@Suite("The pictures behind the mistakes of the handouts")
struct MistakePictureTests {
  private static let repository = LabProcess.repository
  private static let stages = Suites.all.filter { $0.kind != .introduction }.flatMap(\.stages).map(\.id)

  private func suite(of stage: String) throws -> Suite {
    try #require(Suites.all.first { $0.stages.contains { $0.id == stage } })
  }

  /// By stage. Decoding them takes a second, so that is done once.
  private static let all = Result {
    let labs = repository.appendingPathComponent("Labs")
    return try Suites.all.reduce(into: [String: [MistakePicture]]()) { all, suite in
      for stage in suite.stages {
        all[stage.id] = try MistakePicture.all(of: stage, in: suite, courseFiles: labs)
      }
    }
  }

  private func pictures(of stage: String) throws -> [MistakePicture] { try #require(Self.all.get()[stage]) }

  @Test("each mistake of week 1 has one, but for 1E.5, which no planted bug makes")
  func complete() throws {
    let drawn = try Suites.week1.stages.flatMap { try pictures(of: $0.id).map { "\($0.stage).\($0.number)" } }
    let mistakes = Suites.week1.stages.flatMap { stage in (1...5).map { "\(stage.id).\($0)" } }
    #expect(drawn == mistakes.filter { $0 != "1E.5" })
  }

  @Test("each is of a run that breaks a rule of the week", arguments: stages)
  func broken(id: String) throws {
    let suite = try suite(of: id)
    for picture in try pictures(of: id) {
      let facts = picture.trace.picture.facts
      #expect(suite.stages.flatMap(\.scenarios).map(\.id).contains(facts.scenario), "\(picture.page)")
      // A violation with a heading of its own states a narrower rule than its requirement.
      let hasOwnHeading = !picture.trace.message.english.hasPrefix(facts.property.english)
      #expect(
        suite.requirements.contains {
          $0.title == facts.property && (hasOwnHeading || $0.sentence == facts.rule)
        },
        "\(picture.page): \(facts.property.english)")
      #expect(picture.trace.picture.violation.event != nil, "\(picture.page)")
      #expect(picture.trace.picture.events.count <= 400)
      // The code is a solution's: its lines are nobody's business.
      #expect(picture.trace.picture.events.flatMap(\.effects).allSatisfy { $0.source == nil })
      #expect(try SpaceTimeDiagram.html(picture.trace.picture).contains(facts.scenario))
    }
  }

  @Test("each is made by one planted bug, which says so in its header, and whoever says so makes one")
  func planted() throws {
    var made: [String: Int] = [:]
    for suite in Suites.all {
      let folder = Self.repository.appendingPathComponent("Tests/Mutants/\(suite.week)")
      let files = try FileManager.default.contentsOfDirectory(at: folder, includingPropertiesForKeys: nil)
      for file in files where file.pathExtension == "patch" {
        if let mistake = try UnifiedPatch(file: file).mistake {
          made["\(mistake.stage).\(mistake.number)", default: 0] += 1
        }
      }
    }
    let drawn = try Self.stages.flatMap(pictures).map { ("\($0.stage).\($0.number)", 1) }
    #expect(made == Dictionary(uniqueKeysWithValues: drawn))
  }

  @Test(
    "each mistake that has one links to it, in both languages", arguments: stages, ["md", "ko.md"])
  func links(id: String, ending: String) throws {
    let page = try Self.repository.appendingPathComponent(
      "Labs/\(suite(of: id).folder)/Handout/\(id).\(ending)")
    let text = try String(contentsOf: page, encoding: .utf8)
    let linked = text.matches(of: /\]\(\.\.\/\.\.\/\.lab\/pictures\/([^)]+)\.html\)/).map {
      String($0.output.1)
    }
    #expect(try linked == pictures(of: id).map { "\(id).\($0.number)" })
  }
}
