import Foundation
import Platform

/// What a machine must have to run a copy of `lab`, in the terms of Python's manylinux standard (PEP 600).
package struct SystemRequirements {
  /// The processor that the binaries are for.
  package let processor: Processor
  /// The copy runs on every mainstream system with glibc 2.N or newer. Nil if no known N guarantees that.
  package let glibcMinor: Int?

  /// Every such system has these, and its loader.
  private static let commonLibraries: Set<String> = [
    "libc.so.6", "libm.so.6", "libz.so.1", "libgcc_s.so.1", "libstdc++.so.6",
  ]

  /// For each N, the newest symbol versions that those systems have besides glibc's, as auditwheel lists them.
  private static let policies: KeyValuePairs<Int, [String: String]> = [
    34: ["GLIBCXX": "3.4.29", "CXXABI": "1.3.13", "GCC": "7.0.0", "ZLIB": "1.2.9"],
    35: ["GLIBCXX": "3.4.30", "GCC": "12.0.0"],
    37: ["ZLIB": "1.2.12"],
    39: ["GLIBCXX": "3.4.33", "CXXABI": "1.3.15", "GCC": "14.0.0"],
  ]

  /// Creates the requirements of binaries that need these libraries and symbol versions from the system.
  package init(processor: Processor, libraries: [String], versions: [String]) {
    self.processor = processor
    let areCommon = libraries.allSatisfy { Self.commonLibraries.contains($0) || $0.hasPrefix("ld-linux-") }
    let minors = versions.compactMap(Self.firstMinor(with:))
    glibcMinor = areCommon && minors.count == versions.count ? minors.max() : nil
  }

  /// Reads the program and the libraries of a copy.
  init(of layout: InstallLayout) throws {
    let bundled = try FileManager.default.contentsOfDirectory(atPath: layout.libraries.path).filter {
      $0.contains(".so")
    }
    let files = try ([layout.program] + bundled.map { layout.libraries.appendingPathComponent($0) })
      .map { try ELFFile(Data(contentsOf: $0, options: .mappedIfSafe)) }
    try self.init(
      processor: Processor(of: files[0]),
      libraries: files.flatMap { try $0.neededLibraries() }.filter { !bundled.contains($0) },
      versions: files.flatMap { try $0.neededVersions() }.filter { !bundled.contains($0.library) }.map(
        \.version))
  }

  /// A wheel's platform tag. The plain `linux` tag promises only the processor.
  package var wheelTag: String { (glibcMinor.map { "manylinux_2_\($0)_" } ?? "linux_") + processor.wheelName }

  /// The requirements as a sentence.
  package var text: Text {
    guard let glibcMinor else {
      return "It needs \(processor.rawValue) Linux, and may run only on the release that it was built on."
    }
    return "It needs \(processor.rawValue) Linux with glibc 2.\(glibcMinor) or newer."
  }

  private static func firstMinor(with version: String) -> Int? {
    if version == "GLIBC_ABI_DT_RELR" { return 36 }
    if let glibc = version.prefixMatch(of: /GLIBC_2\.(\d+)/) { return Int(glibc.1) }
    guard let parts = version.wholeMatch(of: /([A-Z]+)_([\d.]+)/) else { return nil }
    return policies.first { _, newest in
      newest[String(parts.1)].map { $0.compare(parts.2, options: .numeric) != .orderedAscending } ?? false
    }?.key
  }
}
