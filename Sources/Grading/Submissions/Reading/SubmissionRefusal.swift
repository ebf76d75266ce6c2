/// Why a submission is not graded, in words for whoever handed it in.
public enum SubmissionRefusal: Error, Sendable, Equatable, CustomStringConvertible {
  /// The file or folder cannot be read at all.
  case unreadable(reason: String)
  /// It is no archive that is taken; names the format if it is a known one.
  case unknownFormat(String?)
  /// The archive contradicts itself or ends too early.
  case damaged(String)
  /// It uses something that is not taken, with what to do instead.
  case unsupported(String, instead: String)
  case tooManyFiles(most: Int)
  case tooManyEntries(most: Int)
  case tooLarge(most: Int)
  case unpacksTooLarge(most: Int)
  case compressedTooMuch(most: Int)
  /// A name that leads out of the submission, or could do harm where it is shown or written.
  case unsafeName(String, reason: String)
  /// Two names that are one on some systems.
  case sameName(String, String)
  /// A link, a device or the like where a source file is expected.
  case notRegular(String, kind: EntryKind)
  /// No source file of the week's modules; perhaps an archive that may hold them.
  case noSources(expected: [String], archive: String?)
  /// More than one copy of the week, and nothing that says which counts.
  case severalCopies([String])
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

  /// How the description of `severalCopies` begins.
  static let severalCopiesMark = "holds the week"

  public var description: String {
    switch self {
    case .unreadable(let reason): "cannot be read: \(reason)"
    case .unknownFormat(let format):
      "is \(format ?? "no archive"); a folder, .tar.gz, .tar, .zip or a git bundle is taken"
    case .damaged(let what): "is damaged: \(what). Pack it again"
    case .unsupported(let what, let instead): "\(what). \(instead)"
    case .tooManyFiles(let most): "holds more than \(most.grouped) files. Hand in the sources alone"
    case .tooManyEntries(let most): "has more than \(most.grouped) entries. Hand in the sources alone"
    case .tooLarge(let most): "holds more than \(most.megabytes). Hand in the sources alone"
    case .unpacksTooLarge(let most):
      "unpacks to more than \(most.megabytes). Hand in the sources alone, without .build"
    case .compressedTooMuch(let most):
      "unpacks to more than \(most) times its size, which no source code does"
    case .unsafeName(let name, let reason): "has a file named \"\(name)\": \(reason)"
    case .sameName(let first, let second):
      first == second && first.utf8.elementsEqual(second.utf8)
        ? "has \"\(first)\" twice"
        : "has \"\(first)\" and \"\(second)\", which are one file on some systems. Rename one"
    case .notRegular(let path, let kind):
      "has \(kind.words) where a source file is expected: \(path). Put the file itself there"
    case .noSources(let expected, let archive):
      "has no Swift file in \(expected.joined(separator: " or ")). "
        + (archive.map { "It holds an archive, \($0): hand in that one itself" }
          ?? "Hand in the week's folder, or what lab submit packs")
    case .severalCopies(let folders):
      "\(Self.severalCopiesMark) \(folders.count) times: \(folders.joined(separator: ", ")). Leave the one that counts"
    case .entryPoints(let places):
      "has code that would be a program of its own, where a module of the week's is expected:\n"
        + places.map { "  \($0)" }.joined(separator: "\n")
    case .otherWeek(let week, let expected): "is a submission for \(week), not for \(expected)"
    case .tooManyArchives(let most): "holds more than \(most) archives. Hand in only the one from lab submit"
    case .inArchive(let name, let refusal): "holds \(name), which \(refusal)"
    }
  }
}

/// What an entry of a folder or an archive is.
public enum EntryKind: Sendable, Equatable {
  case file, folder, symbolicLink, hardLink, device, pipe, other

  var words: String {
    switch self {
    case .file: "a file"
    case .folder: "a folder"
    case .symbolicLink: "a symbolic link"
    case .hardLink: "a hard link"
    case .device: "a device"
    case .pipe: "a named pipe"
    case .other: "something that is no file"
    }
  }
}

extension Int {
  /// "20 MB"
  var megabytes: String { "\((self / 1_000_000).grouped) MB" }

  /// "50,000"
  var grouped: String {
    var digits = String(magnitude)
    var place = digits.endIndex
    while digits.distance(from: digits.startIndex, to: place) > 3 {
      place = digits.index(place, offsetBy: -3)
      digits.insert(",", at: place)
    }
    return (self < 0 ? "-" : "") + digits
  }
}
