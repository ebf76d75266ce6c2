import Foundation
import Platform
import Testing

@Suite("Same addresses")
struct SameAddressesTests {
  /// Where a program lies in the memory of a fresh process.
  private static func address() throws -> String {
    let (process, output) = (Process(), Pipe())
    process.executableURL = URL(fileURLWithPath: "/usr/bin/head")
    process.arguments = ["-c", "12", "/proc/self/maps"]
    process.standardOutput = output
    try process.run()
    defer { process.waitUntilExit() }
    return String(decoding: output.fileHandleForReading.readData(ofLength: 12), as: UTF8.self)
  }

  private static func areAlike() throws -> Bool { try address() == address() }

  @Test(
    "processes lie at the same addresses while that is wanted, and at their own afterwards",
    .enabled(if: try !areAlike() && SameAddresses.areAllowed, "this system does not leave the choice"))
  func whileWanted() throws {
    #expect(try SameAddresses.give { try Self.areAlike() })
    #expect(try !Self.areAlike())
    #expect(try !SameAddresses.give(if: false) { try Self.areAlike() })
  }
}
