import Checkers
import Foundation
import LabKit

/// Finding a subject in a student's data, whose layout is unknown.
extension Subject {
  /// A bare number occurs everywhere, so it counts only beside a name that suggests its kind.
  var isNumber: Bool { name.utf8.count < 6 && Int(name) != nil }

  private var labels: [String] { kind == .entry ? ["index", "seq", "slot", "offset"] : [kind.rawValue] }

  /// Whether an atom or a key in a value is the subject.
  func occurs(in value: InspectedValue, named name: String = "") -> Bool {
    guard !value.children.isEmpty else { return occurs(in: isNumber ? name + " " + value.text : value.text) }
    return value.children.contains { occurs(in: $0.key) || occurs(in: $0.value, named: $0.key) }
  }

  /// Whether one piece of data, such as a string of the student's, contains the subject.
  func occurs(in value: String) -> Bool {
    // "a/k2" is another key than "k2". In a path it may be the same one, under a prefix of the student's.
    let ranges = value.ranges(ofWord: name).filter { value.utf8[..<$0.lowerBound].last != UInt8(ascii: "/") }
    guard isNumber else { return !ranges.isEmpty }
    // Short descriptions write a view as "v1" and a sequence number as "s2".
    if let letter = [Kind.view: "v", .entry: "s"][kind], !value.ranges(ofWord: letter + name).isEmpty {
      return true
    }
    return ranges.contains { range in
      isLabel(value[..<range.lowerBound].suffix(24).split(separator: " ").last ?? "")
    }
  }

  /// Whether a field is stored under the subject, or is the node's own value of its kind, such as its view.
  func isKey(of path: FieldPath) -> Bool {
    guard isNumber else { return path.keys.contains { !$0.ranges(ofWord: name).isEmpty } }
    guard kind == .view else {
      return zip(path.keys, path.keys.dropFirst()).contains { isLabel($0[...]) && $1 == name }
    }
    return !path.isInCollection
      && ["view", "viewnumber", "epoch"].contains(where: path.keys.joined().lowercased().hasSuffix)
  }

  private func isLabel(_ word: Substring) -> Bool { labels.contains(where: word.lowercased().contains) }
}

extension String {
  /// Where a word occurs with no letter or digit next to it.
  func ranges(ofWord word: String) -> [Range<Index>] {
    guard let first = word.utf8.first else { return [] }
    func continuesWord(_ byte: UInt8?) -> Bool {
      byte.map { (48...57).contains($0) || (97...122).contains($0 | 0x20) } ?? false
    }
    var (ranges, start) = ([Range<Index>](), startIndex)
    while let found = utf8[start...].firstIndex(of: first) {
      start = utf8.index(after: found)
      guard utf8[found...].starts(with: word.utf8) else { continue }
      let end = utf8.index(found, offsetBy: word.utf8.count)
      if !continuesWord(utf8[..<found].last), !continuesWord(utf8[end...].first) {
        ranges.append(found..<end)
      }
    }
    return ranges
  }
}
