import Foundation
import Localization
import Platform
import TerminalOutput
import WorkshopAPI

extension Membership {
  /// Sends an archive, and prints its receipt. Sending the same one again gives the same receipt.
  package func handIn(_ archive: URL, for work: String, timeZone: TimeZone) throws {
    let receipt: Receipt
    do { receipt = try send(archive, for: work) } catch var problem as ServerProblem {
      problem.text +=
        "\nYou have no receipt, so this is not handed in yet. The packed file stays at \(archive.path)"
      throw problem
    }
    Screen.say(Text(verbatim: "\n" + Screen.paint(verbatim: "✔ ", .green)) + receipt.text(in: timeZone))
    Screen.say(verbatim: "  SHA-256 " + Screen.harmless(receipt.sha256))
    Screen.say("To see what became of it: lab status")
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
