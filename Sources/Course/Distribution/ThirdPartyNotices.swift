import Foundation
import Platform

/// The licences of the code that `lab` is linked with, collected from the packages that it was built from.
enum ThirdPartyNotices {
  /// The notices as one text. An installed `lab` passes on its own.
  static func text() throws -> String {
    if let installed = try? String(contentsOf: InstallLayout.current.notices, encoding: .utf8) {
      return installed
    }
    let checkouts = try checkouts()
    var sections = [
      "lab contains the following third-party software.\n",
      section("Swift standard library, Foundation and Dispatch", try swiftLicence()),
      // The toolchain ships ICU without its licence text.
      section(
        "ICU, in lib_FoundationICU.so",
        "Copyright Unicode, Inc. and others. Unicode License: https://www.unicode.org/license.txt\n\n"
          + systemLicence(of: "icu")),
      section(
        "Expat",
        "Copyright the Expat maintainers and others. MIT License: https://libexpat.github.io\n\n"
          + systemLicence(of: "expat")),
      section(
        "SQLite, in libsqlite3.so.0", "SQLite is in the public domain: https://sqlite.org/copyright.html\n"),
    ]
    for package in try FileManager.default.contentsOfDirectory(atPath: checkouts.path).sorted() {
      for path in licenceFiles(in: checkouts.appendingPathComponent(package)) {
        let file = checkouts.appendingPathComponent("\(package)/\(path)")
        sections.append(
          section("\(package): \(path)", String(decoding: try Data(contentsOf: file), as: UTF8.self)))
      }
    }
    return sections.joined(separator: "\n")
  }

  private static func section(_ title: String, _ text: String) -> String {
    let rule = String(repeating: "=", count: 78)
    return "\(rule)\n\(title)\n\(rule)\n\n\(text)"
  }

  /// The folder in which SwiftPM keeps the dependencies, somewhere above the executable.
  private static func checkouts() throws -> URL {
    var folder = CurrentProcess.executable
    while folder.path != "/" {
      folder.deleteLastPathComponent()
      let checkouts = folder.appendingPathComponent("checkouts")
      if FileManager.default.fileExists(atPath: checkouts.path + "/swift-argument-parser") {
        return checkouts
      }
    }
    throw LabError(
      "the third-party licences are missing. Run this command with an installed lab, or with one in its build folder."
    )
  }

  /// A package's own licence and notice, and those of the C libraries that it bundles.
  private static func licenceFiles(in package: URL) -> [String] {
    func names(in path: String) -> [String] {
      (try? FileManager.default.contentsOfDirectory(atPath: "\(package.path)/\(path)").sorted()) ?? []
    }
    return ([""] + names(in: "Sources").map { "Sources/\($0)/" }).flatMap { folder in
      names(in: folder).filter { $0.hasPrefix("LICENSE") || $0.hasPrefix("NOTICE") }.map { folder + $0 }
    }
  }

  private static func swiftLicence() throws -> String {
    let file = try Toolchain.current().root.appendingPathComponent("share/swift/LICENSE.txt")
    return (try? String(contentsOf: file, encoding: .utf8))
      ?? "Apache License 2.0 with Runtime Library Exception: https://swift.org/LICENSE.txt\n"
  }

  /// The licence that the system's package of a library has installed; empty if there is none.
  private static func systemLicence(of library: String) -> String {
    let folders = ["/usr/share/doc/", "/usr/share/licenses/"].flatMap { parent in
      let packages = (try? FileManager.default.contentsOfDirectory(atPath: parent)) ?? []
      return packages.filter { $0.trimmingPrefix("lib").hasPrefix(library) }.sorted().map { parent + $0 }
    }
    let files = folders.flatMap { [$0 + "/copyright", $0 + "/COPYING", $0 + "/LICENSE"] }
    return files.lazy.compactMap { try? String(contentsOfFile: $0, encoding: .utf8) }.first ?? ""
  }
}
