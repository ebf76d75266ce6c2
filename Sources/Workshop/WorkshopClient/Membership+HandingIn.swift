import Foundation
import Localization
import Platform
import Settings
import TerminalOutput
import WorkshopAPI

extension Membership {
  /// Sends an archive, and prints its receipt. Sending the same one again gives the same receipt.
  ///
  /// - Parameter builds: Whether its code is known to build.
  package func handIn(_ archive: URL, for work: String, builds: Bool, in schedule: Schedule) throws {
    let timeZone = schedule.settings.timeZone
    let receipt: Receipt
    do { receipt = try send(archive, for: work) } catch var problem as ServerProblem {
      problem.text +=
        "\nYou have no receipt, so this is not handed in yet. The packed file stays at \(archive.path)"
      throw problem
    }
    try? keep([receipt])
    Screen.say(Text(verbatim: "\n" + Screen.paint(verbatim: "✔ ", .green)) + receipt.text(in: timeZone))
    Screen.say(verbatim: "  SHA-256 " + Screen.harmless(receipt.sha256))
    if let details = details(of: receipt) {
      let lines = details.lines(for: work, builds: builds, in: timeZone) + details.limitLines(in: timeZone)
      for line in lines.flatMap({ $0.wrapped(indent: 2) }) { Screen.say(Text(verbatim: "  ") + line) }
    }
    Screen.say("To see the result: lab status")
  }

  /// Downloads the archive that has a receipt.
  package func archive(withReceipt number: Int64) throws -> Data {
    try connection(timeoutSeconds: WorkshopProtocol.uploadSeconds).send(
      .submission, ["number": String(number)])
  }

  /// Waits a few seconds for the intake, which follows the receipt. Nil if the server does not say.
  private func details(of receipt: Receipt) -> ReceiptDetails? {
    var details: ReceiptDetails?
    for pause in [0.05, 0.2, 0.5, 1, 2, 4] where details?.people == nil {
      Thread.sleep(forTimeInterval: pause)
      guard
        let new = try? connection().response(
          ReceiptDetails.self, to: .receipt, ["number": String(receipt.number)])
      else { break }
      details = new
    }
    return details
  }

  private func send(_ archive: URL, for work: String) throws -> Receipt {
    let (size, limit) = (try FileStatus(atPath: archive.path).size, WorkshopProtocol.maxUploadBytes)
    do {
      return try connection(timeoutSeconds: WorkshopProtocol.uploadSeconds).response(
        Receipt.self, to: .submit, ["work": work], body: .file(archive, type: "application/gzip"))
    } catch is ServerProblem where size > limit {
      // It was sent all the same, so that the server's log shows the attempt.
      throw ServerProblem(
        text:
          "the archive has \(size) bytes, and the server takes at most \(limit). Remove large files from your sources",
        isTemporary: false)
    }
  }
}
