import Foundation
import Platform

/// Reads a submission from a folder, an archive or a git bundle into memory.
///
/// Nothing that a student packed is written anywhere, no link is followed, and every limit holds while it is read: a bomb is
/// refused after its first megabytes.
public struct SubmissionReader: Sendable {
  public var limits = SubmissionLimits()
  /// Whether all but source files and `SUBMISSION.md` is left aside, as if it were not there. A student's own folder may hold
  /// much that is nobody else's business.
  public var readsCodeAlone = false
  /// Whether git, which reads bundles, works in a sandbox.
  public var isSandboxed = false

  public init() {}

  /// Reads what lies at a path, whatever its name says that it is.
  public func read(_ path: String) throws(SubmissionRefusal) -> SubmittedFiles {
    // A pipe or a device must not keep us waiting, and a link not lead us to another student's files.
    let kind = EntryKind(mode: try SubmissionRefusal.reading { try FileStatus(atPath: path) }.mode)
    guard kind == .file || kind == .folder else { throw .unknownFormat(kind.words) }
    let file = try SubmissionRefusal.reading { try OpenFile(atPath: path) }
    defer { file.close() }
    if kind == .folder {
      var intake = SubmissionIntake(limits: limits, takesCodeAlone: readsCodeAlone)
      try FolderReader.read(file, into: &intake)
      return intake.taken
    }
    return try readArchive(file)
  }

  /// Reads an archive that is in memory, such as one that was inside another.
  package func read(archive: Data) throws(SubmissionRefusal) -> SubmittedFiles {
    let file = try SubmissionRefusal.reading { try OpenFile(content: archive) }
    defer { file.close() }
    return try readArchive(file)
  }

  private func readArchive(_ file: OpenFile) throws(SubmissionRefusal) -> SubmittedFiles {
    var intake = SubmissionIntake(limits: limits, takesCodeAlone: readsCodeAlone)
    switch try ArchiveFormat(of: file) {
    case .gzip:
      try TarReader.read(GzipStream(FileStream(file), limits: limits), into: &intake)
    case .tar:
      try TarReader.read(FileStream(file), into: &intake)
    case .zip:
      try ZipReader.read(file, into: &intake)
    case .gitBundle:
      try GitBundle(file, limits: limits, isSandboxed: isSandboxed).read(into: &intake)
    }
    return intake.taken
  }
}

/// The formats that are taken, told by how a file begins.
package enum ArchiveFormat {
  case tar, gzip, zip, gitBundle

  package init(of file: OpenFile) throws(SubmissionRefusal) {
    var bytes = [UInt8](repeating: 0, count: 512)
    let count = try SubmissionRefusal.reading { try file.read(into: &bytes, bytes.indices, at: 0) }
    guard count > 0 else { throw .unknownFormat("an empty file") }
    func begins(with beginning: [UInt8], at offset: Int = 0) -> Bool {
      bytes[offset..<count].starts(with: beginning)
    }
    if begins(with: [0x1F, 0x8B]) {
      self = .gzip
    } else if begins(with: Array("PK\u{3}\u{4}".utf8)) || begins(with: Array("PK\u{5}\u{6}".utf8)) {
      self = .zip
    } else if count == bytes.count, begins(with: Array("ustar".utf8), at: 257) {
      self = .tar
    } else if begins(with: Array("# v".utf8)), begins(with: Array(" git bundle\n".utf8), at: 4) {
      self = .gitBundle
    } else {
      let known: [([UInt8], Text)] = [
        ([0xFD, 0x37, 0x7A, 0x58, 0x5A], "packed with xz"), ([0x42, 0x5A, 0x68], "packed with bzip2"),
        ([0x28, 0xB5, 0x2F, 0xFD], "packed with zstd"), ([0x37, 0x7A, 0xBC, 0xAF], "a 7z archive"),
        (Array("Rar!".utf8), "a RAR archive"), (Array("EGGA".utf8), "an EGG archive"),
        (Array("ALZ\u{1}".utf8), "an ALZ archive"), (Array("%PDF".utf8), "a PDF file"),
      ]
      throw .unknownFormat(known.first { begins(with: $0.0) }?.1)
    }
  }
}
