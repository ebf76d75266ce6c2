/// The bytes of a trace, in memory of their own, which goes with them: nobody can copy them. They are written one by one, and
/// an array would ask for each of them whether anybody else holds it.
struct TraceBytes: ~Copyable {
  // Ample from the start: to grow is to copy, in every run anew.
  private var room = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: 100_000)
  private(set) var count = 0
  private var previewedCount: Int = 0

  deinit { room.deallocate() }

  mutating func byte(_ value: UInt8) {
    if count == room.count { makeRoom(for: 1) }
    room[count] = value
    count += 1
  }

  @inline(__always) mutating func unsigned(_ value: UInt64) { value.forEachWireByte { byte($0) } }

  mutating func integer(_ value: Int) { unsigned(UInt64(zigzag: value)) }

  mutating func raw(_ value: some Collection<UInt8>) {
    unsigned(UInt64(value.count))
    append(value)
  }

  mutating func append(_ bytes: some Collection<UInt8>) {
    let end = count + bytes.count
    if end > room.count { makeRoom(for: bytes.count) }
    _ = UnsafeMutableBufferPointer(rebasing: room[count..<end]).initialize(fromContentsOf: bytes)
    count = end
  }

  /// The bytes so far, which are forgotten here.
  mutating func take() -> [UInt8] {
    defer { (count, previewedCount) = (0, 0) }
    return Array(UnsafeMutableBufferPointer(rebasing: room[..<count]))
  }

  /// The bytes that were neither previewed nor taken before. `take` returns them again.
  mutating func preview() -> [UInt8] {
    defer { previewedCount = count }
    return Array(UnsafeMutableBufferPointer(rebasing: room[previewedCount..<count]))
  }

  @inline(never) private mutating func makeRoom(for more: Int) {
    let larger = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: max(2 * room.count, count + more))
    _ = larger.initialize(fromContentsOf: UnsafeMutableBufferPointer(rebasing: room[..<count]))
    room.deallocate()
    room = larger
  }
}

/// Writes the trace of one run.
struct TraceWriter: ~Copyable {
  var wire = TraceBytes()
  private let names: NameTable
  /// The numbers of names in the trace; -1 for one that it does not hold yet.
  private var numbers: [Int] = []
  private var count = 0
  private var lastTime = 0

  init(_ names: NameTable) { self.names = names }

  /// Begins a record with a time.
  mutating func begin(_ tag: TraceTag, at time: Int) {
    wire.byte(tag.rawValue)
    wire.unsigned(UInt64(max(0, time - lastTime)))
    lastTime = max(time, lastTime)
  }

  /// Begins a record without a time, of which a node comes first.
  mutating func append(_ tag: TraceTag, node: Int) {
    wire.byte(tag.rawValue)
    wire.byte(UInt8(node))
  }

  /// Begins a record without a time, of which a name comes first.
  mutating func append(_ tag: TraceTag, name: Int32) {
    let number = number(of: name)
    wire.byte(tag.rawValue)
    wire.unsigned(UInt64(number))
  }

  /// A name's number in the trace. A name that is new there is defined at once: ask before you begin the record.
  mutating func number(of name: Int32) -> Int {
    if Int(name) < numbers.count, numbers[Int(name)] >= 0 { return numbers[Int(name)] }
    while numbers.count <= Int(name) { numbers.append(-1) }
    numbers[Int(name)] = count
    count += 1
    wire.byte(TraceTag.name.rawValue)
    wire.raw(names.text(name).utf8)
    return count - 1
  }

  mutating func take() -> [UInt8] { wire.take() }
}
