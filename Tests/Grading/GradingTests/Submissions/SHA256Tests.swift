import Foundation
import Platform
import Testing

@Suite("SHA-256")
struct SHA256Tests {
  @Test(
    "the published examples give the published digests",
    arguments: [
      ("", 1, "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"),
      ("abc", 1, "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"),
      (
        "abcdbcdecdefdefgefghfghighijhijkijkljklmklmnlmnomnopnopq", 1,
        "248d6a61d20638b8e5c026930c3e6039a33ce45964ff2167f6ecedd419db06c1"
      ),
      ("a", 1_000_000, "cdc76e5c9914fb9281a1c7e284d73e67f1809a48a497200e046d39ccc7112cd0"),
    ])
  func published(text: String, times: Int, digest: String) {
    let bytes = Array(String(repeating: text, count: times).utf8)
    #expect(SHA256.hexadecimal(bytes) == digest)
    var inPieces = SHA256()
    for start in stride(from: 0, to: bytes.count, by: 37) { inPieces.update(bytes[start...].prefix(37)) }
    #expect(inPieces.hexadecimal == digest)
  }

  @Test("every length around a block's end gives what sha256sum gives")
  func lengths() throws {
    let folder = try TemporaryFolder()
    let contents = (0..<130).map { [UInt8](repeating: UInt8($0), count: $0) }
    let paths = try contents.enumerated().map { try folder.write("\($0.offset)", $0.element) }
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    process.arguments = ["sha256sum"] + paths
    let output = Pipe()
    process.standardOutput = output
    try process.run()
    let text = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
    process.waitUntilExit()
    #expect(
      text.split(separator: "\n").map { String($0.prefix(64)) } == contents.map { SHA256.hexadecimal($0) })
  }
}
