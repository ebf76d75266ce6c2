import Foundation
import GRDB

/// Code was graded with the course's contract, library or entry point, but was written for other versions of them.
public struct ContractMismatch: Sendable, Equatable, Codable {
  /// The names of the files that differ.
  public let files: [String]

  /// Creates the record.
  public init(files: [String]) { self.files = files }
}

extension Row {
  var contractMismatch: ContractMismatch? {
    (self["contractMismatch"] as String?).flatMap {
      try? JSONDecoder().decode(ContractMismatch.self, from: Data($0.utf8))
    }
  }
}
