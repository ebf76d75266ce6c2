import Foundation

/// What the name of a file or folder says about whose submission it is.
package struct SubmissionName: Equatable {
  /// The platform that named the file.
  package enum Platform: Equatable {
    /// "leeanna_LATE_12345_67890_week1": a student's or group's name, a user id, an attachment id, the student's file name.
    case canvas(name: String, user: String, attachment: Int, isLate: Bool, ownName: String)
    /// "Anna Lee_12345_assignsubmission_file": a name, a participant number, and the kind of submission.
    case moodle(name: String, participant: String, isFile: Bool)
  }

  /// The name without its extension and copy number.
  package let stem: String
  /// The stem, then the stem without "submission" and without the week at its end.
  package let ids: [String]
  package let platform: Platform?
  /// The number that a browser gave to a repeated download: 1 for "a (1).zip"; 0 if there is none.
  package let copyNumber: Int

  /// Endings of archives, of those too that are refused with a word when they are read.
  private static let endings = [
    ".tar.gz", ".tgz", ".tar", ".zip", ".bundle", ".tar.xz", ".txz", ".tar.bz2", ".tbz2", ".tar.zst", ".7z",
    ".rar", ".egg", ".alz", ".gz",
  ]

  package static func isArchive(_ file: String) -> Bool {
    endings.contains(where: file.lowercased().hasSuffix)
  }

  /// Whether `lab submit` gives this name to every student's archive.
  package static func isGeneric(_ file: String, labels: [String]) -> Bool {
    let stem = SubmissionName(file, labels: labels).stem.lowercased()
    return labels.contains { stem == $0.lowercased() + "-submission" }
  }

  /// Whom it belongs to if there is no roster.
  package var studentID: String {
    switch platform {
    case .canvas(let name, let user, _, _, _): "\(name)_\(user)"
    case .moodle(let name, let participant, _): "\(name)_\(participant)"
    case nil: ids.last ?? stem
    }
  }

  /// - Parameter labels: The names of the week and of assignments. One may stand at the end: `anna-week1.tar.gz`.
  package init(_ file: String, labels: [String]) {
    var stem = file.precomposedStringWithCanonicalMapping
    var copyNumber = 0
    if let ending = Self.endings.first(where: stem.lowercased().hasSuffix) {
      stem.removeLast(ending.count)
      // Browsers and Canvas put their number before the last dot: "a.tar (1).gz", "a.tar-1.gz".
      if ending == ".gz", let match = stem.firstMatch(of: /\.tar[ _(-]*([0-9]{1,3})\)?$/.ignoresCase()) {
        copyNumber = Int(match.1) ?? 0
        stem.removeSubrange(match.range)
      }
    }
    if stem.hasSuffix(")"), let match = stem.wholeMatch(of: /(.+?) ?\(([0-9]{1,2})\)/) {
      (stem, copyNumber) = (String(match.1), Int(match.2) ?? 0)
    }
    self.stem = stem
    self.copyNumber = copyNumber
    platform = Self.platform(of: stem)
    var ids = [stem]
    for ending in ["submission"] + labels.map({ $0.lowercased() }).sorted(by: { $0.count > $1.count }) {
      guard let last = ids.last, last.lowercased().hasSuffix(ending) else { continue }
      let rest = last.dropLast(ending.count)
      guard let separator = rest.last, "-_. ".contains(separator), rest.count > 1 else { continue }
      ids.append(String(rest.dropLast()))
    }
    self.ids = ids
  }

  /// The platform's part comes first and the student's own last, so nobody can name a file to pass for another's.
  private static func platform(of stem: String) -> Platform? {
    let parts = stem.split(separator: "_", omittingEmptySubsequences: false).map(String.init)
    func isNumber(_ index: Int) -> Bool {
      !parts[index].isEmpty && parts[index].allSatisfy { $0.isASCII && $0.isNumber }
    }
    for index in parts.indices.dropFirst().dropLast(2) where isNumber(index) {
      if parts[index + 1] == "assignsubmission" {
        return .moodle(
          name: parts[..<index].joined(separator: "_"), participant: parts[index],
          isFile: parts[index + 2] == "file")
      }
      guard isNumber(index + 1) else { continue }
      let isLate = index > 1 && parts[index - 1].lowercased() == "late"
      return .canvas(
        name: parts[..<(isLate ? index - 1 : index)].joined(separator: "_"), user: parts[index],
        attachment: Int(parts[index + 1]) ?? 0, isLate: isLate,
        ownName: parts[(index + 2)...].joined(separator: "_"))
    }
    return nil
  }
}
