/// A bank's accounts as a user names them: `0,1,2` or `:alice, :bob`.
public struct AccountList: Sendable {
  /// The names, without a keyword's colon.
  public let names: Set<String>

  /// Fails for an empty or repeated name, and for other notations such as `0-7` or `[0 1]`, which would be taken for one
  /// account and make every read illegal.
  public init?(_ text: String) {
    var names: Set<String> = []
    for part in text.split(separator: ",", omittingEmptySubsequences: false) {
      guard let name = part.wholeMatch(of: /\s*:?([^\s;:"\[\](){}]+)\s*/)?.output.1,
        name.wholeMatch(of: /\d+(?:-|\.{2,}<?)\d+/) == nil, names.insert(String(name)).inserted
      else { return nil }
    }
    self.names = names
  }
}
