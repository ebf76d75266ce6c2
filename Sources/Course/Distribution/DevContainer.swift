import Foundation
import Localization
import Platform

/// A development container with Swift and this `lab`, for students on macOS or Windows.
package enum DevContainer {
  private static let archiveName = "lab.tar.gz"
  /// A clone needs the archive to build the container, also if the repository ignores other archives.
  private static let keepsArchive: String = "!\(archiveName)"

  /// Writes `.devcontainer/` into a course folder, and returns what it did. Existing files are kept.
  package static func write(in course: URL, archive: InstallArchive) throws -> Text {
    let folder = course.appendingPathComponent(".devcontainer")
    let isNew = !FileManager.default.fileExists(atPath: folder.path)
    try writeDefinition(to: folder)
    try stopIgnoringArchive(in: folder)
    let file = folder.appendingPathComponent(archiveName)
    if !FileManager.default.fileExists(atPath: file.path) { try archive.write(to: file) }
    return isNew
      ? ".devcontainer/ defines a container with Swift and lab. See: lab read install"
      : ".devcontainer/ already exists: its files were kept, and missing ones were added"
  }

  /// Replaces the line with which earlier releases kept the archive out of git.
  private static func stopIgnoringArchive(in folder: URL) throws {
    let file = folder.appendingPathComponent(".gitignore")
    guard let old = try? String(contentsOf: file, encoding: .utf8),
      let line = old.split(whereSeparator: \.isNewline).first(where: { $0 == "\(archiveName)*" })
    else { return }
    let new = old.replacingCharacters(in: line.startIndex..<line.endIndex, with: keepsArchive)
    try Data(new.utf8).write(to: file, options: .atomic)
  }

  /// Writes the definition, which needs the student archive beside it.
  static func writeDefinition(to folder: URL) throws {
    let system = (try? String(contentsOfFile: "/etc/os-release", encoding: .utf8)) ?? ""
    let image = image(release: try? Toolchain.current().release, system: system)
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    let files = [
      "devcontainer.json": settings, "Dockerfile": dockerfile(from: image), ".gitignore": "\(keepsArchive)\n",
    ]
    for (name, text) in files where !FileManager.default.fileExists(atPath: "\(folder.path)/\(name)") {
      try Data(text.utf8).write(to: folder.appendingPathComponent(name), options: .atomic)
    }
  }

  /// The official image with the compiler and, if possible, the C library that `lab` was built with.
  ///
  /// `system` is the text of `/etc/os-release`.
  package static func image(release: String?, system: String) -> String {
    guard let release else { return "swift:latest" }
    let codename = system.firstMatch(of: /VERSION_CODENAME="?(jammy|noble|bookworm)/)
    return "swift:\(release)" + (codename.map { "-\($0.output.1)" } ?? "")
  }

  private static func dockerfile(from image: String) -> String {
    #if arch(arm64)
      let platform = "linux/arm64"
    #else
      let platform = "linux/amd64"
    #endif
    return """
      # The platform is the one that lab was built for. Docker emulates it on other processors.
      FROM --platform=\(platform) \(image)
      RUN apt-get update && apt-get install -y --no-install-recommends libsqlite3-0 ca-certificates curl git less python3 python3-pytest && rm -rf /var/lib/apt/lists/*
      ADD \(archiveName) /opt/
      RUN ln -s /opt/\(InstallArchive.folderName)/bin/lab /usr/local/bin/lab

      """
  }

  /// The debugger needs the capability and the relaxed filter. The ports are those of a live cluster.
  private static let settings: String = """
    {
      "name": "Distributed systems lab",
      "build": { "dockerfile": "Dockerfile" },
      "capAdd": ["SYS_PTRACE"],
      "securityOpt": ["seccomp=unconfined"],
      "forwardPorts": [8080, 8081, 8082, 8083, 8084, 8085, 8086],
      "postCreateCommand": "lab doctor",
      "customizations": { "vscode": { "extensions": ["swiftlang.swift-vscode"] } }
    }

    """
}
