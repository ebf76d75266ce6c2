import Localization
import Platform

/// Why a submission is not graded, in words for whoever handed it in.
public enum SubmissionRefusal: Error, Sendable, Equatable, TextConvertible {
  /// The file or folder cannot be read at all.
  case unreadable(reason: Text)
  /// It is no archive that is taken; names the format if it is a known one.
  case unknownFormat(Text?)
  /// The archive contradicts itself or ends too early.
  case damaged(Text)
  /// It uses something that is not taken, with what to do instead.
  case unsupported(Text, instead: Text)
  case tooManyFiles(most: Int)
  case tooManyEntries(most: Int)
  case tooLarge(most: Int)
  case unpacksTooLarge(most: Int)
  case compressedTooMuch(most: Int)
  /// A name that leads out of the submission, or could do harm where it is shown or written.
  case unsafeName(String, reason: Text)
  /// Two names that are one on some systems.
  case sameName(String, String)
  /// A link, a device or the like where a source file is expected.
  case notRegular(String, kind: EntryKind)
  /// No source file of the week's modules; perhaps an archive that may hold them.
  case noSources(expected: [String], archive: String?)
  /// More than one copy of the week, and nothing that says which counts.
  case severalCopies([String])
  /// Work in more than one programming language, in these source folders.
  case severalLanguages([String])
  /// Work in a programming language that the course's settings exclude.
  case excludedLanguage(String, folder: String, accepted: [String])
  /// Work that only the student's own commands can build and run.
  case otherLanguage(script: String)
  /// Code that would be a program of its own where a module is expected.
  case entryPoints([EntryPoint])
  /// It is a submission for another week.
  case otherWeek(String, expected: String)
  case tooManyArchives(most: Int)
  /// An archive inside the submission was refused.
  indirect case inArchive(String, SubmissionRefusal)

  /// Whether the submission certainly breaks a rule. Any other refusal may be an accident of packing or downloading, and
  /// is held for the instructor.
  public var isCertain: Bool {
    switch self {
    case .entryPoints, .compressedTooMuch: true
    case .inArchive(_, let refusal): refusal.isCertain
    default: false
    }
  }

  private static func either(_ names: [String]) -> Text {
    names.dropFirst().reduce(Text(verbatim: names.first ?? "")) { "\($0) or \($1)" }
  }

  /// The refusal of a file or folder, as a sentence.
  public func text(about name: String) -> Text { "\(name) \(text)" }

  /// What is said about the submission, after its name.
  public var text: Text {
    switch self {
    case .unreadable(let reason): "cannot be read: \(reason)"
    case .unknownFormat(nil): "is not an archive; submit a folder, .tar.gz, .tar, .zip or a git bundle"
    case .unknownFormat(let format?):
      "is \(format); submit a folder, .tar.gz, .tar, .zip or a git bundle"
    case .damaged(let what): "is damaged: \(what). Pack it again"
    case .unsupported(let what, let instead): "\(what). \(instead)"
    case .tooManyFiles(let most): "contains more than \(most.grouped) files. Submit only the source files"
    case .tooManyEntries(let most): "has more than \(most.grouped) entries. Submit only the source files"
    case .tooLarge(let most): "contains more than \(most.megabytes). Submit only the source files"
    case .unpacksTooLarge(let most):
      "unpacks to more than \(most.megabytes). Submit only the source files, without .build"
    case .compressedTooMuch(let most):
      "unpacks to more than \(most) times its size, which is too much for source code"
    case .unsafeName(let name, let reason): "has a file named \"\(name)\": \(reason)"
    case .sameName(let first, let second):
      first == second && first.utf8.elementsEqual(second.utf8)
        ? "has \"\(first)\" twice"
        : "has \"\(first)\" and \"\(second)\", which are the same file on some file systems. Rename one"
    case .notRegular(let path, let kind):
      "has \(kind.words) where a source file is expected: \(path). Replace it with a regular file"
    case .noSources(let expected, let archive):
      "has no source file in \(Self.either(expected)). "
        + (archive.map { "It contains the archive \($0). Submit that archive directly" }
          ?? "Submit the topic's folder, or the archive that lab submit creates")
    case .severalCopies(let folders):
      """
      holds the topic \(folders.count) times: \(folders.joined(separator: ", ")). Keep only the copy to \
      be graded
      """
    case .severalLanguages(let folders):
      "has work in more than one programming language: \(folders.joined(separator: ", ")). Keep only the folder to be graded"
    case .excludedLanguage(let language, let folder, let accepted):
      "has \(language) code in \(folder), but the course accepts only \(Self.either(accepted)) for this topic"
    case .otherLanguage(let script):
      "runs with its own command, in \(script). That is only for practice: the grader never runs a student's commands, and builds only Swift, Python and Go"
    case .entryPoints(let places):
      "defines a program entry point, which is not allowed in the topic's modules:\n"
        + places.map { place -> Text in "  \(place)" }.joined(by: "\n")
    case .otherWeek(let week, let expected): "is a submission for \(week), not for \(expected)"
    case .tooManyArchives(let most):
      "contains more than \(most) archives. Submit only the one from lab submit"
    case .inArchive(let name, let refusal): "contains \(name), which \(refusal)"
    }
  }
}

/// What an entry of a folder or an archive is.
public enum EntryKind: Sendable, Equatable {
  case file, folder, symbolicLink, hardLink, device, pipe, other

  var words: Text {
    switch self {
    case .file: "a file"
    case .folder: "a folder"
    case .symbolicLink: "a symbolic link"
    case .hardLink: "a hard link"
    case .device: "a device"
    case .pipe: "a named pipe"
    case .other: "a special file"
    }
  }
}
