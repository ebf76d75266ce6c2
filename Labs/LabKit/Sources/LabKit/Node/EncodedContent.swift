/// Bytes that encode a value of the student's. Reports show that value instead of the number of bytes.
protocol EncodedContent {
  /// The value; nil if it is not known.
  var decodedContent: Any? { get }
}
