import Foundation

/// An object file that could not be read.
public struct ObjectFileError: Error, Sendable, Equatable, CustomStringConvertible {
  /// The file.
  public var file: String
  /// What is wrong with it.
  public var reason: String

  public var description: String { "\(file) is not an object file that lab can read: \(reason)" }
}

/// What an ELF object file of Swift code has to do with the program around it.
package struct ObjectSymbols {
  /// What it uses and does not define, sorted.
  package let undefined: [String]
  /// What it defines for all to use under a name that is no Swift name, sorted: such a function takes the place of the C
  /// library's.
  package let foreignDefinitions: [String]
  /// Whether some of its code runs before the program's own begins.
  package let runsWhenLoaded: Bool

  /// Reads the symbol table of a 64-bit little-endian ELF file. A file without one uses and defines nothing.
  package init(ofObjectAt file: URL) throws(ObjectFileError) {
    let data: [UInt8]
    do {
      data = [UInt8](try Data(contentsOf: file))
    } catch {
      throw ObjectFileError(file: file.path, reason: error.localizedDescription)
    }
    var reader = Reader(bytes: data)
    reader.readSections()
    if let reason = reader.trouble { throw ObjectFileError(file: file.path, reason: reason) }
    undefined = reader.undefined.sorted()
    foreignDefinitions = reader.foreign.sorted()
    runsWhenLoaded = reader.runsWhenLoaded
  }

  /// Reads within bounds: a damaged file gives a `trouble`, never a trap.
  private struct Reader {
    let bytes: [UInt8]
    private(set) var trouble: String?
    private(set) var undefined: Set<String> = []
    private(set) var foreign: Set<String> = []
    private(set) var runsWhenLoaded = false

    init(bytes: [UInt8]) { self.bytes = bytes }

    private mutating func number(at offset: Int, bytes count: Int) -> Int {
      guard offset >= 0, offset <= bytes.count - count else {
        trouble = "it ends too early"
        return 0
      }
      var value: UInt64 = 0
      for index in (0..<count).reversed() { value = value << 8 | UInt64(bytes[offset + index]) }
      // Sums of such numbers do not overflow either.
      guard value <= 1 << 48 else {
        trouble = "it holds an offset that is too large"
        return 0
      }
      return Int(value)
    }

    private func text(at offset: Int) -> String {
      guard bytes.indices.contains(offset) else { return "" }
      return String(decoding: bytes[offset...].prefix { $0 != 0 }, as: UTF8.self)
    }

    mutating func readSections() {
      guard bytes.starts(with: [0x7f, 0x45, 0x4c, 0x46]), bytes.count >= 64 else {
        trouble = "it is not in the ELF format"
        return
      }
      guard bytes[4] == 2, bytes[5] == 1 else {
        trouble = "it is not 64-bit and little-endian"
        return
      }
      let sectionsOffset = number(at: 0x28, bytes: 8)
      guard sectionsOffset != 0 else { return }
      let sectionSize = number(at: 0x3a, bytes: 2)
      var sectionCount = number(at: 0x3c, bytes: 2)
      // With very many sections the number is in the first one instead.
      if sectionCount == 0 { sectionCount = number(at: sectionsOffset + 0x20, bytes: 8) }
      guard sectionSize >= 64, sectionCount <= bytes.count / 64 else {
        trouble = "its sections do not fit into it"
        return
      }
      for section in 0..<sectionCount where trouble == nil {
        let header = sectionsOffset + section * sectionSize
        let (symbolTable, functionsForLoader) = (2, [14, 15, 16])
        let kind = number(at: header + 4, bytes: 4)
        if functionsForLoader.contains(kind) { runsWhenLoaded = true }
        guard kind == symbolTable else { continue }
        let offset = number(at: header + 0x18, bytes: 8)
        let size = number(at: header + 0x20, bytes: 8)
        let textSection = number(at: header + 0x28, bytes: 4)
        guard textSection < sectionCount, size <= bytes.count else {
          trouble = "its symbol table does not fit into it"
          break
        }
        let textOffset = number(at: sectionsOffset + textSection * sectionSize + 0x18, bytes: 8)
        for symbol in stride(from: offset, to: offset + size - 23, by: 24) {
          let isDefined = number(at: symbol + 6, bytes: 2) != 0
          // Weak ones give way to others.
          let isGlobal = number(at: symbol + 4, bytes: 1) >> 4 == 1
          let name = number(at: symbol, bytes: 4)
          guard name != 0, textOffset <= bytes.count, !isDefined || isGlobal else { continue }
          let text = text(at: textOffset + name)
          if !isDefined { undefined.insert(text) } else if !text.hasPrefix("$s") { foreign.insert(text) }
        }
      }
    }
  }
}
