import Foundation
import GradebookDatabase
import Platform
import Rosters
import Submissions

/// Compares whose each file seems to be with the author that its archive records.
struct DeclaredAuthors {
  let matcher: OwnerMatcher
  let files: [FoundFile]
  /// For each of `files`.
  let authors: [String?]

  /// Gives the files that their names leave open to their authors. Call it before teammates are added.
  func completing(_ owners: [Ownership]) -> [Ownership] {
    let shared = matcher.isOpenEnrollment ? sharedFolders() : []
    return files.indices.map { index in
      let file = files[index]
      switch owners[index] {
      case .known(_, .fileName) where isGeneric(file) && shared.contains(file.path.parentPath):
        guard let id = authors[index], Roster.isUsable(id: id) else {
          return .uncertain(
            reason:
              "every archive from lab submit has this name, it records no author, and its folder is not one student's",
            candidates: [])
        }
        return .known([Student(id: id)], .author)
      case .uncertain(let reason, let candidates):
        guard let author = author(at: index) else { return owners[index] }
        // What a platform says about an upload outranks what the student typed.
        let isOpen =
          candidates.isEmpty && file.name.platform == nil && file.gradescope == nil && !file.name.isAnonymous
        return isOpen
          ? .known([author], .author)
          : .uncertain(reason: reason, candidates: (candidates + [author]).uniqued())
      case .known, .ignored: return owners[index]
      }
    }
  }

  /// Leaves a file to the instructor if its name may be wrong, because its author is a student other than its owners.
  func checked(_ owner: Ownership, at index: Int, _ declaration: FileDeclaration?) -> Ownership {
    guard case .known(let students, let basis) = owner, basis != .formerTeam,
      !files[index].hasAuthenticatedSender,
      let author = declaration?.otherAuthor.map(matcher.directory.student(withID:)),
      !students.contains(author)
    else { return owner }
    return .uncertain(reason: Self.reason(from: students, naming: author), candidates: students + [author])
  }

  static func reason(from owners: [Student], naming author: Student) -> String {
    "it came from \(owners.map(\.label).abbreviated()), but it names \(author.label) as its author"
  }

  func author(at index: Int) -> Student? {
    authors[index].flatMap { text in
      matcher.directory.student(describedBy: Student(id: text))
        ?? NameMentions(in: text, matcher.directory).byID.only
    }
  }

  /// Whether only the name of its folder says whose a file is.
  private func isGeneric(_ file: FoundFile) -> Bool { file.hasGenericName && file.name.platform == nil }

  /// The folders with files of several students. Without a roster, any other folder's name is a student.
  private func sharedFolders() -> Set<String> {
    let folders = Dictionary(grouping: files.indices.filter { files[$0].canHoldCode }) {
      files[$0].path.parentPath
    }
    return Set(
      folders.filter { _, own in
        // One student has an archive for each week, and perhaps several downloads of it in a folder among the class's.
        let direct = own.map { files[$0] }.filter { !$0.isInSubfolder }
        return Set(own.compactMap { authors[$0] }).count > 1 || direct.contains { !$0.hasGenericName }
          || Set(direct.map(\.ownName.stem)).count < direct.count
          || (!direct.isEmpty && own.contains { authors[$0] != nil })
      }.keys)
  }
}
