extension Text {
  /// The message in a translator's language, or in English without one.
  package func rendered(by translator: Translator?) -> String {
    var result = ""
    render(into: &result, translator)
    return result
  }

  private func render(into result: inout String, _ translator: Translator?) {
    switch content {
    case .verbatim(let value): result += value
    case .sequence(let parts): for part in parts { part.render(into: &result, translator) }
    case .template(let template, let arguments):
      let translation = translator?.translation(of: template)
      guard !arguments.isEmpty else {
        result += translation ?? template
        return
      }
      let pieces = (translation ?? template).utf8.split(
        separator: UInt8(ascii: "{"), omittingEmptySubsequences: false)
      result += Substring(pieces[0])
      for piece in pieces.dropFirst() {
        guard let end = piece.firstIndex(of: UInt8(ascii: "}")), let index = Int(Substring(piece[..<end])),
          arguments.indices.contains(index)
        else {
          result += "{" + Substring(piece)
          continue
        }
        arguments[index].render(into: &result, translator)
        let rest = Substring(piece[end...].dropFirst())
        result += translation == nil ? String(rest) : KoreanParticle.resolved(rest, after: result)
      }
    }
  }
}
