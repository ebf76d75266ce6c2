/// Something typed that means nothing, in words that say what would.
package struct UsageError: Error, TextConvertible {
  package let text: Text
  package init(_ text: Text) { self.text = text }
}
