/// The states that a search has seen, in the order in which it found them, each with its parent.
///
/// A state is a list of small numbers, stored as variable-length bytes. States are compared in full, so a collision of hashes loses none.
struct StateStore {
  private var bytes: [UInt8] = []
  /// Where each state begins in `bytes`, and where the last one ends.
  private var offsets: [Int] = [0]
  private var parents: [Int32] = []
  /// Open addressing. A slot has the hash in its upper half, and the state's index plus 1 in its lower half.
  private var slots: [UInt64] = Array(repeating: 0, count: 1 << 10)

  var count: Int { parents.count }

  /// The index of the state from which one was first reached; nil for the first state.
  func parent(of index: Int) -> Int? { index == 0 ? nil : Int(parents[index]) }

  /// Replaces `state` with a stored one.
  func read(_ index: Int, into state: inout [Int32]) {
    state.removeAll(keepingCapacity: true)
    var position = offsets[index]
    while position < offsets[index + 1] { state.append(word(at: &position)) }
  }

  func contains(_ state: ArraySlice<Int32>) -> Bool { slots[slot(for: state, hash: Self.hash(state))] != 0 }

  /// Adds a state, and returns whether it is new.
  mutating func insert(_ state: ArraySlice<Int32>, parent: Int) -> Bool {
    let hash = Self.hash(state)
    let slot = slot(for: state, hash: hash)
    guard slots[slot] == 0 else { return false }
    for word in state {
      var rest = UInt32(bitPattern: word)
      while rest >= 0x80 {
        bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
        rest >>= 7
      }
      bytes.append(UInt8(rest))
    }
    offsets.append(bytes.count)
    parents.append(Int32(parent))
    slots[slot] = hash << 32 | UInt64(count)
    if count * 4 > slots.count * 3 { grow() }
    return true
  }

  private static func hash(_ state: ArraySlice<Int32>) -> UInt64 {
    state.reduce(UInt64(state.count)) { hash, word in
      ((hash ^ hash >> 29) &+ UInt64(UInt32(bitPattern: word))) &* 0x9E37_79B9_7F4A_7C15
    } >> 32
  }

  /// The state's slot, or the empty one where it belongs.
  private func slot(for state: ArraySlice<Int32>, hash: UInt64) -> Int {
    var slot = Int(hash) & (slots.count - 1)
    while slots[slot] != 0, slots[slot] >> 32 != hash || !matches(Int(slots[slot] & 0xFFFF_FFFF) - 1, state) {
      slot = (slot + 1) & (slots.count - 1)
    }
    return slot
  }

  private func matches(_ index: Int, _ state: ArraySlice<Int32>) -> Bool {
    var position = offsets[index]
    let end = offsets[index + 1]
    for expected in state {
      guard position < end, word(at: &position) == expected else { return false }
    }
    return position == end
  }

  private func word(at position: inout Int) -> Int32 {
    var (value, shift): (UInt32, UInt32) = (0, 0)
    repeat {
      value |= UInt32(bytes[position] & 0x7F) &<< shift
      (position, shift) = (position + 1, shift + 7)
    } while bytes[position - 1] >= 0x80
    return Int32(bitPattern: value)
  }

  private mutating func grow() {
    var larger = [UInt64](repeating: 0, count: 2 * slots.count)
    for entry in slots where entry != 0 {
      var slot = Int(entry >> 32) & (larger.count - 1)
      while larger[slot] != 0 { slot = (slot + 1) & (larger.count - 1) }
      larger[slot] = entry
    }
    slots = larger
  }
}
