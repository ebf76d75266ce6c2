import Foundation
import Languages
import Platform

/// The files that define a dev container. They need a student archive for each processor beside them.
package struct ContainerDefinition {
  /// The programming languages in a container. It always has Python.
  package struct Contents: Sendable {
    /// Whether it has Swift's toolchain.
    package let hasSwift: Bool
    /// Whether it has Go's.
    package let hasGo: Bool

    /// The smallest container that has these languages.
    package init(for languages: [any ProgrammingLanguage]) {
      hasSwift = languages.contains { $0.id == ProgrammingLanguages.standard.id }
      hasGo = languages.contains { $0.id == "go" }
    }

    /// "Swift, Python and Go"
    package var names: String {
      let names = (hasSwift ? ["Swift"] : []) + ["Python"] + (hasGo ? ["Go"] : [])
      return [names.dropLast().joined(separator: ", "), names.suffix(1).joined()].filter { !$0.isEmpty }
        .joined(separator: " and ")
    }
  }

  /// The name of the archive, if there is only one.
  static let archiveName: String = "lab.tar.gz"
  /// The release that the course is tested with.
  package static let swiftRelease: String = "6.3.1"
  /// The newest release of Go that the course is tested with.
  package static let goRelease: String = "1.26.3"

  private static let user: String = "student"

  private let contents: Contents
  private let processors: [Processor]

  init(_ contents: Contents, processors: [Processor]) {
    self.contents = contents
    self.processors = processors
  }

  func archiveName(for processor: Processor) -> String {
    processors.count == 1 ? Self.archiveName : "lab-\(processor.dockerName).tar.gz"
  }

  /// Their text by name.
  var files: [String: String] {
    // A clone needs the archives to build the container, also if the repository ignores other archives.
    ["devcontainer.json": settings, "Dockerfile": dockerfile, ".gitignore": "!lab*.tar.gz\n"]
  }

  func writeMissingFiles(to folder: URL) throws {
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    for (name, text) in files where !FileManager.default.fileExists(atPath: "\(folder.path)/\(name)") {
      try Data(text.utf8).write(to: folder.appendingPathComponent(name), options: .atomic)
    }
  }

  /// The official image with the compiler and, if possible, the C library that `lab` was built with.
  ///
  /// `system` is the text of `/etc/os-release`.
  package static func swiftImage(release: String?, system: String) -> String {
    let codename = system.firstMatch(of: /VERSION_CODENAME="?(jammy|noble|bookworm)/)
    return "swift:\(release ?? swiftRelease)" + (codename.map { "-\($0.output.1)" } ?? "")
  }

  private var image: String {
    // Python's own slim image has no bytecode for the standard library, so each node would start slowly.
    guard contents.hasSwift else { return "debian:13-slim" }
    let system = (try? String(contentsOfFile: "/etc/os-release", encoding: .utf8)) ?? ""
    return Self.swiftImage(release: try? Toolchain.current().release, system: system)
  }

  private var dockerfile: String {
    var start = "FROM \(image)\n# Docker sets this to the machine's processor.\nARG TARGETARCH"
    var archive = "lab-${TARGETARCH}.tar.gz"
    if processors.count == 1 {
      start = """
        # The platform is the one that lab was built for. Docker emulates it on other processors.
        FROM --platform=linux/\(processors[0].dockerName) \(image)
        """
      archive = Self.archiveName
    }
    if contents.hasGo {
      start +=
        "\nCOPY --from=golang:\(Self.goRelease) /usr/local/go /usr/local/go\nENV PATH=/usr/local/go/bin:$PATH"
    }
    return """
      \(start)
      RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates curl git kcat less openssh-client procps python3 python3-pytest sudo && rm -rf /var/lib/apt/lists/*
      ENV LANG=C.UTF-8
      ADD \(archive) /opt/
      RUN ln -s /opt/\(InstallArchive.folderName)/bin/lab /usr/local/bin/lab
      # The editor gives this user your own user id, so that files belong to you. Ubuntu's user would be in the way.
      RUN if id ubuntu >/dev/null 2>&1; then userdel ubuntu; fi && useradd --create-home --shell /bin/bash \(Self.user) && echo '\(Self.user) ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/\(Self.user)
      USER \(Self.user)

      """
  }

  /// Swift's debugger needs the capability and the relaxed filter. The ports are those of a live cluster.
  private var settings: String {
    let hasSwift = contents.hasSwift
    let extensions =
      ["ms-python.python"] + (hasSwift ? ["swiftlang.swift-vscode"] : [])
      + (contents.hasGo ? ["golang.go"] : [])
    let forDebugger = [#""capAdd": ["SYS_PTRACE"]"#, #""securityOpt": ["seccomp=unconfined"]"#]
    let entries = [
      #""name": "Distributed systems lab""#,
      #""build": { "dockerfile": "Dockerfile" }"#,
      #""remoteUser": "\#(Self.user)""#,
      #""forwardPorts": [8080, 8081, 8082, 8083, 8084, 8085, 8086]"#,
      #""postCreateCommand": "lab doctor""#,
      #""customizations": { "vscode": { "extensions": \#(extensions) } }"#,
    ]
    return "{\n  " + (entries + (hasSwift ? forDebugger : [])).joined(separator: ",\n  ") + "\n}\n"
  }
}
