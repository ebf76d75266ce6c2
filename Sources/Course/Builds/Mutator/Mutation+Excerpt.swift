import Languages

extension Mutation {
  /// The change as numbered lines of a diff, with up to `context` lines of the original file on each side.
  package func excerpt(of lines: [String] = [], context: Int = 0) -> [String] {
    func numbered(_ number: Int?, _ mark: String, _ line: String) -> String {
      let label = number.map { String($0 + 1) } ?? ""
      return String(repeating: " ", count: max(0, 4 - label.count)) + "\(label) \(mark) \(line)"
    }
    let all = lines.enumerated().map { numbered($0, " ", $1) }
    let (before, after) = (
      Array(all.prefix(index).suffix(context)), Array(all.dropFirst(index + original.count).prefix(context))
    )
    return before + original.enumerated().map { numbered(index + $0, "-", $1) }
      + replacement.filter { !$0.isEmpty }.map { numbered(nil, "+", $0) }
      + after
  }
}
