import Foundation
import WorkshopAPI

/// The participant's own copies of their receipts, which show when a restored server has lost one.
extension Membership {
  private static let receiptsFile: String = "receipts.json"

  private var receipts: [Receipt] {
    (try? JSONDecoder().decode([Receipt].self, from: Data(contentsOf: file(Self.receiptsFile)))) ?? []
  }

  func keep(_ new: [Receipt]) throws {
    let known = receipts
    let added = new.filter { !known.contains($0) }
    if !added.isEmpty { try save(JSONEncoder().encode(known + added), as: Self.receiptsFile) }
  }

  /// The receipts that are not among the server's, and whose work has not been sent since.
  func receipts(missingFrom listed: [Receipt]) -> [Receipt] {
    receipts.filter { own in
      !listed.contains { $0.work == own.work && $0.receivedMilliseconds >= own.receivedMilliseconds }
    }
  }
}
