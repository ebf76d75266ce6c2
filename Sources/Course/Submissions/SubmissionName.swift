import Foundation

/// What the name of a file or folder says about whose submission it is.
package struct SubmissionName: Equatable {
  /// The name without its extension and copy number.
  package let stem: String
  /// The stem, then the stem without "submission" and without the week at its end.
  package let ids: [String]
  /// The ways to read it as a platform's name.
  package let readings: [PlatformName]
  /// The reading that applies; by default, the first.
  package var platform: PlatformName?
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

  /// Which of these weeks or assignments `lab submit` packed it for, if it still has that part of its name.
  package func packedFor(among names: [String]) -> String? {
    guard let start = stem.lowercased().wholeMatch(of: /(.*)-submission(?:-[0-9]{1,3})?/)?.1 else {
      return nil
    }
    return names.filter { name in
      start.hasSuffix(name.lowercased()) && start.dropLast(name.count).last.map("-_. ".contains) ?? true
    }
    .max { $0.count < $1.count }
  }

  /// Whether Canvas wrote it for an assignment whose students are hidden: "anon_Ab3dE_90001_file".
  package var isAnonymous: Bool {
    stem.prefixMatch(of: /(?:LATE_)?anon_(?:LATE_)?[A-Za-z0-9]{5}_[0-9]+_/) != nil
  }

  /// Whom it belongs to if there is no roster.
  package var studentID: String {
    switch platform {
    case .canvas(let name, let user, _, _, _): "\(name)_\(user)"
    case .moodle(let name, let participant, _): "\(name)_\(participant)"
    case .blackboard(let text, _): String(text.split(separator: "_").last ?? "")
    case .brightspace(let user, let names, _): "\(names.last ?? "")_\(user)"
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
    readings = PlatformName.readings(of: stem)
    platform = readings.first
    var ids = [stem]
    for ending in ["submission"] + labels.map({ $0.lowercased() }).sorted(by: { $0.count > $1.count }) {
      guard let last = ids.last, last.lowercased().hasSuffix(ending) else { continue }
      let rest = last.dropLast(ending.count)
      guard let separator = rest.last, "-_. ".contains(separator), rest.count > 1 else { continue }
      ids.append(String(rest.dropLast()))
    }
    self.ids = ids
  }
}
