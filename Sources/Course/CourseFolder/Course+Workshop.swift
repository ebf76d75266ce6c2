import Foundation

extension Course {
  /// Where `lab join` keeps its token, and what the workshop's server has sent.
  package var workshopFolder: URL { hidden.appendingPathComponent("workshop") }
}
