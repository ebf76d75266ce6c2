extension Text {
  /// The message in a translator's language, or in English without one.
  package func rendered(by translator: Translator?, names: CodeNames? = nil) -> String {
    var result = ""
    render(into: &result, translator, names)
    return result
  }

  private func render(into result: inout String, _ translator: Translator?, _ names: CodeNames?) {
    switch content {
    case .verbatim(let value): result += value
    case .sequence(let parts): for part in parts { part.render(into: &result, translator, names) }
    case .template(let template, let arguments):
      let translation = translator?.translation(of: template)
      let shown = names?.applied(to: translation ?? template) ?? translation ?? template
      guard !arguments.isEmpty else {
        result += shown
        return
      }
      let pieces = shown.utf8.split(
        separator: UInt8(ascii: "{"), omittingEmptySubsequences: false)
      result += Substring(pieces[0])
      for piece in pieces.dropFirst() {
        guard let end = piece.firstIndex(of: UInt8(ascii: "}")), let index = Int(Substring(piece[..<end])),
          arguments.indices.contains(index)
        else {
          result += "{" + Substring(piece)
          continue
        }
        arguments[index].render(into: &result, translator, names)
        let rest = Substring(piece[end...].dropFirst())
        result += translation == nil ? String(rest) : KoreanParticle.resolved(rest, after: result)
      }
    }
  }
}
