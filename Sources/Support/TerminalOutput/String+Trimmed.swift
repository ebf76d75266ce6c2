extension String {
  package var trimmed: String {
    String(drop(while: \.isWhitespace)).trimmedAtEnd
  }

  package var trimmedAtEnd: String {
    var text = Substring(self)
    while text.last?.isWhitespace == true { text.removeLast() }
    return String(text)
  }
}
