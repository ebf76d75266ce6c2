import Archives
import Foundation
import Platform

/// Takes a submission's files from a zip archive.
enum ZipReader {
  static func read(_ file: OpenFile, into intake: inout SubmissionIntake) throws(SubmissionRefusal) {
    var archive: ZipArchive
    do { archive = try ZipArchive(file, maxEntries: intake.limits.entries) } catch {
      throw SubmissionRefusal(error)
    }
    intake.expect(archive.entries.compactMap { try? EntryName($0.name, hasBackslashes: true) })
    for entry in archive.entries {
      let name = try EntryName(entry.name, hasBackslashes: true)
      let hasType = entry.mode & EntryKind.typeMask != 0
      let kindByName: EntryKind = name.namesFolder ? .folder : .file
      guard try intake.begin(name, hasType ? EntryKind(mode: entry.mode) : kindByName, size: entry.size)
      else {
        continue
      }
      guard !name.namesFolder else { throw .damaged("\(name.path) is both a file and a folder") }
      do { try entry.requireReadable() } catch { throw SubmissionRefusal(error) }
      try intake.limits.check(unpacked: entry.size, from: entry.packedSize)
      let content: Data
      do { content = try archive.content(of: entry, named: name.path) } catch {
        throw SubmissionRefusal(error)
      }
      try intake.append(content)
      intake.end()
    }
  }
}

extension SubmissionRefusal {
  fileprivate init(_ problem: ZipArchive.Problem) {
    switch problem {
    case .unreadable(let error): self = .unreadable(reason: Text(describing: error))
    case .damaged(let what): self = .damaged(what)
    case .unsupported(let what, let instead): self = .unsupported(what, instead: instead)
    case .tooManyEntries(let most): self = .tooManyEntries(most: most)
    }
  }
}
