/// The bytes of a file, of which only one chunk is in memory at a time.
struct ByteStream {
  private var buffer: [UInt8]
  private var position: Int = 0
  private var nextChunk: (() -> [UInt8])?

  /// Creates a stream of `bytes`, and then of chunks until one is empty.
  init(_ bytes: [UInt8], then nextChunk: (() -> [UInt8])? = nil) {
    buffer = bytes
    self.nextChunk = nextChunk
  }

  /// Returns the next byte without consuming it.
  @inline(__always) mutating func peek() -> UInt8? {
    position < buffer.count ? buffer[position] : firstOfNextChunk()
  }

  @inline(never) private mutating func firstOfNextChunk() -> UInt8? { peek(1).first }

  /// Returns the next `count` bytes, or all that are left, without consuming them.
  @inline(never) mutating func peek(_ count: Int) -> ArraySlice<UInt8> {
    while buffer.count - position < count, let chunk = nextChunk?() {
      if chunk.isEmpty { nextChunk = nil }
      buffer.removeFirst(position)
      buffer += chunk
      position = 0
    }
    return buffer[position...].prefix(count)
  }

  /// Consumes bytes that `peek` has returned.
  @inline(__always) mutating func skip(_ count: Int = 1) { position += count }

  /// Moves bytes to `output`, up to the first that satisfies `isEnd`.
  @inline(__always) mutating func read(into output: inout [UInt8], until isEnd: (UInt8) -> Bool) {
    repeat {
      position = buffer.withUnsafeBufferPointer { [position] bytes in
        var end = position
        while end < bytes.count, !isEnd(bytes[end]) { end += 1 }
        output.append(contentsOf: UnsafeBufferPointer(rebasing: bytes[position..<end]))
        return end
      }
    } while position == buffer.count && peek() != nil
  }

  /// Consumes the next line and returns it without its line feed.
  mutating func line() -> [UInt8]? {
    guard peek() != nil else { return nil }
    var bytes: [UInt8] = []
    read(into: &bytes) { $0 == UInt8(ascii: "\n") }
    if peek() != nil { skip() }
    return bytes
  }

  /// Consumes numbers of up to 18 digits, with a space or comma between them, and returns how many.
  ///
  /// Most of a large history is such runs. It stops before anything else, and before a number at the end of the chunk.
  @inline(never) mutating func readNumbers(into tokens: inout [EDNTokens.Token]) -> Int {
    let count = tokens.count
    position = buffer.withUnsafeBufferPointer { [position] bytes in
      var start = position
      while true {
        var (end, number) = (start, 0)
        while end < bytes.count, case let digit = bytes[end] &- UInt8(ascii: "0"), digit < 10 {
          number = number &* 10 &+ Int(digit)
          end &+= 1
        }
        guard end < bytes.count, end > start, end &- start <= 18 else { return start }
        switch bytes[end] {
        case UInt8(ascii: " "), UInt8(ascii: ","): start = end &+ 1
        case UInt8(ascii: "]"), UInt8(ascii: "}"): start = end
        default: return start
        }
        tokens.append(.init(kind: .integer, payload: number))
      }
    }
    return tokens.count - count
  }
}
