import Curriculum
import Diagnosis
import Foundation
import Languages
import Platform
import Stories
import Synchronization

/// The picture behind one of the five mistakes of a stage's handout: a failing run of code that makes it.
///
/// The runs are kept with the course as `Pictures/1C.3.json`, without the lines of the code, and drawn as pages where a
/// student has the course. `labdev diagrams` makes them from the mutants.
public struct MistakePicture: Sendable {
  /// "1C"
  public let stage: String
  /// Which of the five it is, counted from 1.
  public let number: Int
  public let trace: FailureTrace

  public init(stage: String, number: Int, trace: FailureTrace) {
    self.stage = stage
    self.number = number
    self.trace = trace
  }

  /// Where a mistake's run is kept.
  public static func file(_ stage: String, _ number: Int, in week: URL) -> URL {
    week.appendingPathComponent("Pictures/\(stage).\(number).json")
  }

  /// The name of a mistake's page.
  public var page: String { "\(stage).\(number).html" }

  /// The pictures of a stage's mistakes, in order.
  ///
  /// - Parameter courseFiles: where the course's files lie, if not beside this program.
  public static func all(of stage: Stage, in suite: Suite, courseFiles: URL? = nil) throws -> [MistakePicture]
  {
    let week = try suite.starterFolder(in: courseFiles)
    return try (1...5).compactMap { number in
      let file = file(stage.id, number, in: week)
      guard FileManager.default.fileExists(atPath: file.path) else { return nil }
      return MistakePicture(
        stage: stage.id, number: number, trace: try FailureTrace(json: Data(contentsOf: file)))
    }
  }

  /// Draws a week's pictures as pages in a folder, unless this program has drawn them there in this language.
  public static func draw(_ suite: Suite, into folder: URL) throws {
    let files = FileManager.default
    let stampFile = folder.appendingPathComponent(".\(suite.week)-drawn")
    let built = try FileStatus(atPath: CurrentProcess.executable.path).modified
    let drawer = "\(Language.translator?.language ?? "en") \(suite.language.id) \(built)"
    let stamp = ((try? String(contentsOf: stampFile, encoding: .utf8)) ?? "").split(separator: "\n")
    if stamp.first == drawer[...],
      stamp.dropFirst().allSatisfy({ files.fileExists(atPath: "\(folder.path)/\($0)") })
    {
      return
    }
    let pages = try cachedPages(of: suite, drawer: drawer)
    guard !pages.isEmpty else { return }
    try files.createDirectory(at: folder, withIntermediateDirectories: true)
    for (name, html) in pages {
      let (file, page) = (folder.appendingPathComponent(name), Data(html.utf8))
      if (try? Data(contentsOf: file)) != page { try page.write(to: file, options: .atomic) }
    }
    try Data(([drawer] + pages.keys.sorted()).joined(separator: "\n").utf8).write(
      to: stampFile, options: .atomic)
  }

  /// A week's diagrams in the selected language: each page's HTML by its file name.
  package static func pages(of suite: Suite) throws -> [String: String] {
    let stages = Mutex<[Result<[(String, String)], any Error>]>([])
    DispatchQueue.concurrentPerform(iterations: suite.stages.count) { index in
      let pages = Result {
        try all(of: suite.stages[index], in: suite).map {
          ($0.page, try SpaceTimeDiagram.html($0.trace.picture))
        }
      }
      stages.withLock { $0.append(pages) }
    }
    return Dictionary(uniqueKeysWithValues: try stages.withLock { $0 }.flatMap { try $0.get() })
  }
}
