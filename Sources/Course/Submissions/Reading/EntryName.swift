import Foundation
import Languages
import Localization

/// The name of an archive's entry, made harmless: a path below the submission's folder.
package struct EntryName {
  /// Its parts, without `.`; none for the submission's own folder.
  package let parts: [String]
  /// Whether the name itself says that it is a folder.
  let namesFolder: Bool

  var path: String { parts.joined(separator: "/") }

  /// A file's name may grow by what the compiler appends to it, and still has to fit into 255 bytes.
  private static let mostPartBytes = 200
  private static let mostPathBytes = 800
  /// While a folder is read, each folder above it is open.
  static let mostParts = 40

  /// - Parameters:
  ///   - bytes: The name as the archive has it. Bytes that are no UTF-8 are written as `%C8`, so that a folder named in the
  ///     code page of its author's machine hinders nobody.
  ///   - hasBackslashes: Whether `\` separates folders, as some Windows programs write it in zip files.
  package init(_ bytes: some Collection<UInt8>, hasBackslashes: Bool = false) throws(SubmissionRefusal) {
    var text = String(validating: bytes, as: UTF8.self) ?? Self.escaped(bytes)
    // A name keeps its digest on its way through a Mac, which takes letters apart.
    text = text.precomposedStringWithCanonicalMapping
    if hasBackslashes { text = text.replacing("\\", with: "/") }
    func refuse(_ reason: Text) -> SubmissionRefusal {
      .unsafeName(String(Self.shown(text).prefix(200)), reason: reason)
    }
    guard !text.isEmpty else { throw refuse("a file needs a name") }
    // What follows a hidden part is never shown or written, so it may hold any character.
    let visible = text.split(separator: "/").prefix { $0 == "." || !Self.isHidden($0) }
    guard visible.joined().unicodeScalars.allSatisfy({ !$0.isTreacherous }) else {
      throw refuse("control characters are not allowed in names")
    }
    // Dropbox and others write an entry "/" for the archive's own folder.
    guard text == "/" || !text.hasPrefix("/") else {
      throw refuse("it points outside the submission's folder")
    }
    guard !text.contains("\\") else { throw refuse("backslashes are not allowed in names") }
    parts = text.split(separator: "/").filter { $0 != "." }.map(String.init)
    namesFolder = text.hasSuffix("/")
    guard !parts.contains("..") else { throw refuse("it points outside the submission's folder") }
    if let first = parts.first, first.count == 2, first.hasSuffix(":") {
      throw refuse("it points outside the submission's folder")
    }
  }

  /// Throws if the name is too long to be written to a disk, or lies too deep.
  func checkLength() throws(SubmissionRefusal) {
    guard parts.count <= Self.mostParts else {
      throw .unsafeName(String(path.prefix(60)) + "…", reason: "its folders are nested too deeply")
    }
    guard path.utf8.count <= Self.mostPathBytes, parts.allSatisfy({ $0.utf8.count <= Self.mostPartBytes })
    else {
      throw .unsafeName(
        String(path.prefix(60)) + "…", reason: "a name can have at most \(Self.mostPartBytes) bytes")
    }
  }

  /// The first part that neither the package manager nor the grader looks at: hidden and generated files, and what macOS adds to a zip.
  package var passedOver: String? {
    parts.first { Self.isHidden($0) || GeneratedFolders.names.contains($0) }.map(Self.shown)
  }

  /// "Icon\r" holds the custom icon of a folder on a Mac.
  package static func isHidden(_ part: some StringProtocol) -> Bool {
    part.hasPrefix(".") || part == "__MACOSX" || part == "Icon\r"
  }

  /// Whether it could be compiled, or hold what is.
  var mayBeSource: Bool {
    let path = "/" + Self.folded(path)
    return ProgrammingLanguages.all.map(\.layout).contains {
      (path + "/").contains("/" + Self.folded($0.sourceFolder)) || path.hasSuffix($0.sourceSuffix)
    }
  }

  /// What two names have in common if they are one on a disk that does not tell upper from lower case.
  package static func folded(_ path: String) -> String { path.uppercased().lowercased() }

  private static func escaped(_ bytes: some Collection<UInt8>) -> String {
    bytes.map { byte in
      byte < 0x80
        ? String(UnicodeScalar(byte)) : "%" + String(byte, radix: 16, uppercase: true)
    }.joined()
  }

  private static func shown(_ text: String) -> String {
    String(String.UnicodeScalarView(text.unicodeScalars.map { $0.isTreacherous ? "\u{FFFD}" : $0 }))
  }
}

extension Unicode.Scalar {
  /// Control characters, line separators, and those that turn the direction of writing.
  fileprivate var isTreacherous: Bool {
    value < 0x20 || (0x7F...0x9F).contains(value) || (0x200E...0x200F).contains(value)
      || (0x2028...0x202E).contains(value) || (0x2066...0x2069).contains(value) || value == 0xFEFF
  }
}
