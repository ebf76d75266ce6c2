import Foundation
import Platform

/// The data that releases wrote. Where none is named, it is the first. Three releases had version 0.1.0, so their folders also name the commit.
package enum ReleasedData {
  package static let folder: URL = LabProcess.repository.appendingPathComponent(
    "Tests/LabTests/Releases/0.1.0-330e7f4")

  /// A copy of the instructor's folder: a gradebook, its settings and its roster.
  package static func instructorFolder(of release: String = "0.1.0-330e7f4") throws -> URL {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-release-\(UUID())")
    try FileManager.default.copySources(
      at: Self.folder.deletingLastPathComponent().appendingPathComponent(release + "/gradebook"), to: folder)
    return folder
  }
}
