/// Whether a disk has a copy of a field. Its layout is the student's, so only clear cases are decided.
enum PersistedCopy {
  /// The disk has the value under this path.
  case found(String)
  case missing
  case unknown

  init(ofField path: String, value: String, on disk: [String: String]) {
    let steps = FieldPath(path).steps
    let keys = steps.filter(FieldPath.isSubscript).map { $0.dropFirst().dropLast().plainValue }
    let name = steps.last { !FieldPath.isSubscript($0) }?.drop { $0 == "." }.lowercased() ?? ""
    // A small number or a flag may be equal by chance, so its name must match too.
    let isDistinctive = value.plainValue.count > 5
    let copies = disk.filter { line, stored in
      stored == value && keys.allSatisfy { !line.ranges(ofWord: $0).isEmpty }
        && (isDistinctive && !keys.isEmpty || !line.lowercased().ranges(ofWord: name).isEmpty)
    }
    if let copy = copies.keys.min() {
      self = .found(FieldPath(copy).element)
      return
    }
    func isStored(_ word: String) -> Bool {
      disk.contains { !$0.ranges(ofWord: word).isEmpty || !$1.ranges(ofWord: word).isEmpty }
    }
    // Bytes, and collections that are only counted, may hide anything.
    let isOpaque = disk.values.contains { $0.hasSuffix(" B") || $0.contains("×") }
    let word = value.hasPrefix("'") ? value.plainValue : value
    let words = (keys.filter { Int($0) == nil } + [word]).filter { !$0.isEmpty && !$0.contains(" ") }
    self = disk.isEmpty || !isOpaque && !words.allSatisfy(isStored) ? .missing : .unknown
  }
}
