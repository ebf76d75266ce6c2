import Foundation

/// The data that release 330e7f4 wrote.
package enum ReleasedData {
  package static let folder: URL = LabProcess.repository.appendingPathComponent(
    "Tests/LabTests/Releases/330e7f4")

  /// A copy of the instructor's folder: a gradebook of five students, its settings, its roster and one submission.
  package static func instructorFolder() throws -> URL {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-release-\(UUID())")
    try FileManager.default.copyItem(at: Self.folder.appendingPathComponent("gradebook"), to: folder)
    return folder
  }
}
