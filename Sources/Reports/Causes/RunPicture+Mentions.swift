/// What happened to the things that the evidence names.
extension RunPicture {
  /// A name that more events speak of tells little.
  private static let mostMentions = 60
  /// How many of them are kept, from the first and from the last on.
  private static let (firstMentions, lastMentions) = (8, 16)

  /// The events that speak of an order "o2" or a letter "a1/15" where the evidence does; of those that say the same, the
  /// first. What a student's node that heard of it last does next belongs to them: there it may have been forgotten.
  func mentions() -> [Int] {
    let names = Set(Self.names(in: facts.evidence))
    guard !names.isEmpty else { return [] }
    var mentions: [Substring: [Int]] = [:]
    var told: Set<String> = []
    for event in events {
      let texts = [event.words] + event.effects.map(\.words)
      let named = Set(texts.flatMap(Self.names)).intersection(names)
      guard !named.isEmpty, told.insert(event.words).inserted else { continue }
      for name in named { mentions[name, default: []].append(event.id) }
    }
    var all = Set(mentions.values.filter { $0.count <= Self.mostMentions }.joined()).sorted()
    if let last = all.last.map({ events[$0] }), isHandledByStudent(last),
      let next = events[(last.id + 1)...].first(where: { $0.node == last.node && isHandledByStudent($0) })
    {
      all = Set(all + [next.id]).sorted()
    }
    guard all.count > Self.firstMentions + Self.lastMentions else { return all }
    return all.prefix(Self.firstMentions) + all.suffix(Self.lastMentions)
  }

  /// The words with letters and digits, "o2" and "a1/15", but for the nodes'; and what follows the word "key".
  static func names(in text: String) -> [Substring] {
    var names: [Substring] = []
    var isKey = false
    for word in text.utf8.split(whereSeparator: { !$0.isPartOfName }) {
      defer { isKey = word.elementsEqual("key".utf8) }
      // A full stop ends a sentence.
      let word = word.last == UInt8(ascii: ".") ? word.dropLast() : word
      guard let first = word.first, word.contains(where: \.isDigit), first.isLetter || isKey else { continue }
      let isNode = first == UInt8(ascii: "n") && word.dropFirst().allSatisfy(\.isDigit)
      if !isNode { names.append(Substring(word)) }
    }
    return names
  }
}

extension UInt8 {
  /// What is no ASCII is part of a word.
  fileprivate var isLetter: Bool {
    self >= 0x80 || (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(self | 0x20)
  }
  fileprivate var isPartOfName: Bool {
    isLetter || isDigit || self == UInt8(ascii: "/") || self == UInt8(ascii: ".")
  }
  fileprivate var isDigit: Bool { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(self) }
}
