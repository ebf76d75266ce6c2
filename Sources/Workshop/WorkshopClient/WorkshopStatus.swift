import CourseFolder
import Curriculum
import Foundation
import Localization
import Platform
import WorkshopAPI

/// What `lab status` shows about the workshop.
package struct WorkshopStatus {
  private static let resultsFile: String = "results.json"

  let server: String
  let student: String
  let name: String
  /// Why the server could not be asked just now. The rest is then what it said last.
  private(set) var error: Text?
  private(set) var results: [WorkResult] = []
  private(set) var extensions: [String: Date] = [:]
  private(set) var isHandRaised: Bool = false
  /// The receipts that the server gave and no longer has.
  private(set) var lostReceipts: [Receipt] = []
  /// The paths of the feedback pages, by week or assignment.
  private(set) var pages: [String: String] = [:]
  /// The paths of the catch-up code that is handed out.
  let catchUp: [String]
  /// About the assigned exercises that this `lab` lacks, or has in another version.
  let exerciseWarnings: [Text]

  /// The points that are shown, in hundredths, by week or assignment.
  package var hundredths: [String: Int] {
    results.reduce(into: [:]) { $0[$1.name] = $1.points.map { Int((100 * $0).rounded()) } }
  }

  /// Reports the progress, and asks the server for everything new.
  package init(asking membership: Membership, suites: [Suite]) {
    (server, student, name) = (membership.server.url, membership.admission.student, membership.admission.name)
    var known = (try? Data(contentsOf: membership.file(Self.resultsFile))).flatMap {
      try? JSONDecoder().decode(ParticipantResults.self, from: $0)
    }
    do {
      try membership.synchronize(suites: suites)
      let new = try membership.connection(timeoutSeconds: 15).response(
        ParticipantResults.self, to: .results, ["language": membership.course.language.rawValue])
      defer { known = new }
      try membership.keep(known?.work.compactMap(\.receipt) ?? [])
      lostReceipts = new.receipts.map(membership.receipts(missingFrom:)) ?? []
      for work in new.work where work.state == .shown && known?.work.contains(work) != true {
        try membership.saveFeedback(on: work.name)
      }
      try membership.save(JSONEncoder(texts: .templates).encode(new), as: Self.resultsFile)
    } catch {
      self.error = Text(describing: error)
    }
    func path(_ name: String) -> String { membership.course.displayPath(".lab/workshop/" + name) }
    catchUp = membership.catchUpFiles.map(path)
    exerciseWarnings = membership.exerciseWarnings(among: suites)
    guard let known else { return }
    (results, extensions, isHandRaised) = (known.work, known.extensions, known.isHandRaised)
    for work in results
    where work.state == .shown
      && FileManager.default.fileExists(atPath: membership.file(work.name + ".html").path)
    {
      pages[work.name] = path(work.name + ".html")
    }
  }
}

extension Membership {
  /// Downloads a feedback page with its diagrams.
  fileprivate func saveFeedback(on work: String) throws {
    let files = try connection(timeoutSeconds: 30)
      .response([String: String].self, to: .feedback, ["work": work, "language": course.language.rawValue])
    for (name, page) in files where Self.isFileName(name, endingWith: ".html") {
      try save(Data(page.utf8), as: name)
    }
  }
}
