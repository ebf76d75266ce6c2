import Archives
import CourseFolder
import Foundation
import Languages
import Platform

/// A student's `lab` as a Python wheel, which uv, pipx and pip install without root.
package struct Wheel {
  /// PyPI already has a project named `lab`.
  private static let name: String = "distributed_lab"

  /// `lab`'s version and the time, because pip skips a version that it has, and the due dates may have changed.
  package let version: String

  private let tree: InstallTree

  /// Creates the wheel of what a tree writes.
  package init(_ tree: InstallTree, packagedAt time: Date = Date()) {
    self.tree = tree
    version = CourseVersion.lab + ".post" + time.formatted(.iso8601).filter(\.isNumber)
  }

  /// Writes it into a folder. Installers read the version and the platform from the file's name.
  package func write(into folder: URL) throws -> (fileName: String, requirements: SystemRequirements) {
    let layout = InstallLayout(
      prefix: FileManager.default.temporaryDirectory.appendingPathComponent("lab-package-\(UUID())"))
    defer { try? FileManager.default.removeItem(at: layout.prefix) }
    let requirements = try tree.writeForShipping(to: layout)
    let tag = "py3-none-" + requirements.wheelTag
    var zip = ZipWriter()
    var record = ""
    for (path, content) in try files(of: layout) + metadata(tag: tag) {
      try zip.add(path, content, mode: path == "\(Self.name)/lab/bin/lab" ? 0o755 : 0o644)
      record +=
        "\"\(path.replacing("\"", with: "\"\""))\",sha256=\(Self.digest(of: content)),\(content.count)\n"
    }
    let recordPath = stem + ".dist-info/RECORD"
    try zip.add(recordPath, Data("\(record)\(recordPath),,\n".utf8))
    let fileName = "\(stem)-\(tag).whl"
    try zip.finished().write(to: folder.appendingPathComponent(fileName), options: .atomic)
    return (fileName, requirements)
  }

  private var stem: String { "\(Self.name)-\(version)" }

  private func files(of layout: InstallLayout) throws -> [(String, Data)] {
    let launcher = layout.courseFiles.appendingPathComponent("Wheel")
    var files = try SourceFiles.all(in: launcher).map {
      ($0, try Data(contentsOf: launcher.appendingPathComponent($0)))
    }
    for path in try FileManager.default.subpathsOfDirectory(atPath: layout.prefix.path).sorted() {
      let file = layout.prefix.appendingPathComponent(path)
      guard try !FileStatus(atPath: file.path).isFolder else { continue }
      // Installers put data files under the environment's prefix, where shells look for completions.
      let folder =
        InstallTree.completionPaths.values.contains(path) ? stem + ".data/data" : Self.name + "/lab"
      try files.append(("\(folder)/\(path)", Data(contentsOf: file)))
    }
    return files
  }

  private func metadata(tag: String) -> [(String, Data)] {
    let files: KeyValuePairs<String, [String]> = [
      "METADATA": [
        "Metadata-Version: 2.1", "Name: " + Self.name.replacing("_", with: "-"), "Version: " + version,
        "Summary: A workshop in building distributed systems", "Requires-Python: >=3.10",
        "Requires-Dist: pytest>=7",
      ],
      "WHEEL": ["Wheel-Version: 1.0", "Generator: lab", "Root-Is-Purelib: false", "Tag: " + tag],
      // uv and pipx put only a package's own commands on the PATH, and the handouts use pytest.
      "entry_points.txt": ["[console_scripts]", "lab = \(Self.name):main", "pytest = pytest:main"],
    ]
    return files.map { ("\(stem).dist-info/\($0)", Data(($1.joined(separator: "\n") + "\n").utf8)) }
  }

  /// SHA-256 in URL-safe Base64 without padding.
  private static func digest(of content: Data) -> String {
    var hash = SHA256()
    hash.update([UInt8](content))
    return Data(hash.finalized()).base64EncodedString().replacing("+", with: "-").replacing("/", with: "_")
      .replacing("=", with: "")
  }
}
