import Foundation
import Languages

/// The files of one submission, in memory, as they were handed in.
public struct SubmittedFiles: Sendable, Equatable {
  /// Contents by path in the submission.
  public package(set) var files: [String: Data] = [:]
  /// What is no regular file, by path. None of it was followed or opened.
  public package(set) var irregular: [String: EntryKind] = [:]
  /// How many hidden entries were passed over, by the name that hides them: `.build`, `.git`, `.DS_Store`, `__MACOSX`.
  public package(set) var passedOver: [String: Int] = [:]

  public init() {}
}

/// Takes a submission's entries one by one and keeps to the rules meanwhile.
///
/// A reader calls `begin` for each entry, and for a file that is wanted `append` with its content and then `end`.
struct SubmissionIntake {
  private(set) var taken = SubmittedFiles()
  let limits: SubmissionLimits
  private let takesCodeAlone: Bool
  private var entries = 0
  private var bytes = 0
  /// The paths seen, folders among them, by what they have in common with those that are the same on some systems.
  private var seen: [String: (path: String, isFolder: Bool)] = [:]
  private var current: (path: String, content: Data)?
  private var environments: Set<ArraySlice<String>> = []

  init(limits: SubmissionLimits, takesCodeAlone: Bool = false) {
    self.limits = limits
    self.takesCodeAlone = takesCodeAlone
  }

  /// Finds the virtual environments among entries that are still to come, so that they are skipped.
  mutating func expect(_ names: [EntryName]) {
    environments.formUnion(names.compactMap(GeneratedFolders.environment))
  }

  /// The path component that causes the entry to be skipped, if any.
  func skippedPart(of name: EntryName) -> String? {
    name.passedOver ?? GeneratedFolders.part(containing: name, of: environments)
  }

  /// - Parameter size: How many bytes the entry says that it has.
  /// - Returns: Whether its content is wanted.
  mutating func begin(_ name: EntryName, _ kind: EntryKind, size: Int) throws(SubmissionRefusal) -> Bool {
    entries += 1
    guard entries <= limits.entries else { throw .tooManyEntries(most: limits.entries) }
    if let hidden = skippedPart(of: name) {
      taken.passedOver[hidden, default: 0] += 1
      return false
    }
    guard let last = name.parts.last else { return false }
    if takesCodeAlone && kind == .file && ProgrammingLanguages.of(source: last) == nil
      && last != SubmissionForm.fileName && !ProgrammingLanguages.otherMarkers.contains(last)
    {
      return false
    }
    try name.checkLength()
    do { try note(name.parts[...], isFolder: kind == .folder) } catch {
      // Names that differ only in case matter only for what is compiled.
      guard case .sameName(let first, let second) = error, first != second, !name.mayBeSource else {
        throw error
      }
    }
    switch kind {
    case .folder: return false
    case .file: break
    default:
      taken.irregular[name.path] = kind
      return false
    }
    guard taken.files.count < limits.files else { throw .tooManyFiles(most: limits.files) }
    guard size <= limits.bytes - bytes else { throw .tooLarge(most: limits.bytes) }
    current = (name.path, Data(capacity: size))
    return true
  }

  mutating func append(_ content: some Collection<UInt8>) throws(SubmissionRefusal) {
    bytes += content.count
    guard bytes <= limits.bytes else { throw .tooLarge(most: limits.bytes) }
    current?.content.append(contentsOf: content)
  }

  mutating func end() {
    guard let file = current else { return }
    taken.files[file.path] = file.content
    current = nil
  }

  /// Notes a path and the folders above it. Throws if something else was there already, or something that is the same on
  /// some systems; a folder may come again.
  private mutating func note(_ parts: ArraySlice<String>, isFolder: Bool) throws(SubmissionRefusal) {
    let path = parts.joined(separator: "/")
    let key = EntryName.folded(path)
    if let before = seen[key] {
      guard isFolder && before.isFolder && before.path == path else { throw .sameName(before.path, path) }
      return
    }
    guard seen.count < 10 * limits.files else { throw .tooManyEntries(most: 10 * limits.files) }
    seen[key] = (path, isFolder)
    if parts.count > 1 { try note(parts.dropLast(), isFolder: true) }
  }
}
