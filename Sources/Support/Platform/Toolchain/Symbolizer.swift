import Foundation

/// Finds the source lines of addresses in a program, with the toolchain's `llvm-symbolizer`.
package enum Symbolizer {
  /// A line of code.
  package struct Location: Sendable, Hashable {
    /// The function's name, without its type and arguments.
    package let function: String
    /// The file's absolute path.
    package let path: String
    package let line: Int
  }

  private static let batchSize: Int = 2_000

  /// The call sites of return addresses; several for inlined code, innermost first. Empty if the tool is missing.
  package static func callSites(of addresses: [UInt64], in program: String) -> [UInt64: [Location]] {
    guard let tool = try? Toolchain.current().root.appendingPathComponent("bin/llvm-symbolizer") else {
      return [:]
    }
    var found: [UInt64: [Location]] = [:]
    for start in stride(from: 0, to: addresses.count, by: batchSize) {
      let batch = addresses[start...].prefix(batchSize)
      // A return address belongs to the instruction after the call.
      let arguments = batch.map { "0x" + String($0 &- 1, radix: 16) }
      let words =
        [tool.path, "--obj=\(program)", "--functions=short", "--inlines", "--no-debuginfod"] + arguments
      guard let output = try? Tool.output(of: words) else { return found }
      for (address, block) in zip(batch, output.components(separatedBy: "\n\n")) {
        found[address] = locations(in: block)
      }
    }
    return found
  }

  /// Reads pairs of lines: a function, then `path:line:column`.
  private static func locations(in block: String) -> [Location] {
    let lines = block.components(separatedBy: "\n")
    return stride(from: 1, to: lines.count, by: 2).compactMap { index in
      let parts = lines[index].components(separatedBy: ":")
      guard parts.count >= 3, let line = Int(parts[parts.count - 2]), line > 0 else { return nil }
      return Location(function: lines[index - 1], path: parts.dropLast(2).joined(separator: ":"), line: line)
    }
  }
}
