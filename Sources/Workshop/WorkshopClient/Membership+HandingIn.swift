import Foundation
import Localization
import Platform
import Settings
import TerminalOutput
import WorkshopAPI

extension Membership {
  /// Sends an archive, and prints its receipt. Sending the same one again gives the same receipt.
  package func handIn(_ archive: URL, for work: String, in schedule: Schedule) throws {
    let timeZone = schedule.settings.timeZone
    let receipt: Receipt
    do { receipt = try send(archive, for: work) } catch var problem as ServerProblem {
      problem.text +=
        "\nYou have no receipt, so this is not handed in yet. The packed file stays at \(archive.path)"
      throw problem
    }
    Screen.say(Text(verbatim: "\n" + Screen.paint(verbatim: "✔ ", .green)) + receipt.text(in: timeZone))
    Screen.say(verbatim: "  SHA-256 " + Screen.harmless(receipt.sha256))
    if let due = lastDeadline(of: work, in: schedule), due < receipt.received {
      Screen.warn(
        "This came after your deadline, \(TimeWords.text(due, in: timeZone)). lab status shows what lateness costs."
      )
    }
    Screen.say("To see what became of it: lab status")
  }

  /// The participant's last deadline in a week or an assignment; nil if any part has none, or the server does not say.
  private func lastDeadline(of work: String, in schedule: Schedule) -> Date? {
    let assignments = schedule.assignmentsWithPoints.filter { $0.name == work || $0.weeks.contains(work) }
    guard assignments.allSatisfy({ $0.rules.due ?? .distantFuture < Date() }),
      let extensions = try? connection().response(ParticipantResults.self, to: .results).extensions
    else { return nil }
    return assignments.compactMap { extensions[$0.name] ?? $0.rules.due }.max()
  }

  private func send(_ archive: URL, for work: String) throws -> Receipt {
    let (size, limit) = (try FileStatus(atPath: archive.path).size, WorkshopProtocol.maxUploadBytes)
    guard size <= limit else {
      throw ServerProblem(
        text:
          "the archive has \(size) bytes, and the server takes at most \(limit). Remove large files from your sources",
        isTemporary: false)
    }
    return try connection(timeoutSeconds: 60).response(
      Receipt.self, to: .submit, ["work": work], body: .archive(archive))
  }
}
