import LabKit
import Localization

extension Text {
  /// A text that a student's program made, as one line of bounded length.
  package init(fromProgram text: String) { self = ProgramMessage.argument(ArraySlice(text.utf8)) }
}

/// Reads the messages that LabKit sends from a student's process. Student code can forge them, so they are not trusted.
package enum ProgramMessage {
  static let trapTag: UInt8 = 31
  static let warningTag: UInt8 = 32

  private static let maxTemplateBytes: Int = 400
  private static let maxArguments: Int = 8
  private static let maxArgumentBytes: Int = 400

  /// The message in a frame, with long arguments truncated; nil if the frame or its template is invalid.
  package static func text(in frame: ArraySlice<UInt8>) -> Text? {
    var reader = WireReader(frame)
    guard (try? reader.byte()) != nil, let bytes = try? reader.raw(), bytes.count <= maxTemplateBytes,
      bytes.allSatisfy({ (UInt8(ascii: " ")...UInt8(ascii: "~")).contains($0) }),
      let count = try? reader.count(), count <= maxArguments,
      // Repeating a placeholder would multiply the length.
      bytes.count(where: { $0 == UInt8(ascii: "{") }) == count,
      let arguments = try? (0..<count).map({ _ in argument(try reader.raw()) })
    else { return nil }
    return Text(template: String(decoding: bytes, as: UTF8.self), arguments: arguments)
  }

  /// An argument as one line of bounded length.
  static func argument(_ bytes: ArraySlice<UInt8>) -> Text {
    let scalars = String(decoding: bytes.prefix(maxArgumentBytes), as: UTF8.self).unicodeScalars
      .map { $0.properties.generalCategory == .control ? " " : String($0) }
    return Text(verbatim: scalars.joined() + (bytes.count > maxArgumentBytes ? "…" : ""))
  }
}
