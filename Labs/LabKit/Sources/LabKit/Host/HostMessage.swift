#if canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#else
  import Darwin
#endif

/// One of LabKit's own messages to the student. It keeps its template and arguments, so that `lab` can translate it.
@_spi(Foreign) public struct HostMessage: ExpressibleByStringInterpolation, Error {
  /// The parts of a message.
  public struct StringInterpolation: StringInterpolationProtocol, Sendable {
    var english: String = ""
    var template: String = ""
    var arguments: [String] = []

    /// Starts an empty message.
    public init(literalCapacity: Int, interpolationCount: Int) {}

    /// Adds to the template.
    public mutating func appendLiteral(_ literal: String) {
      english += literal
      template += literal
    }

    /// Adds an argument.
    public mutating func appendInterpolation<Value>(_ value: Value) {
      let argument = String(describing: value)
      english += argument
      template += "{\(arguments.count)}"
      arguments.append(argument)
    }
  }

  /// Why a message is sent. The raw value is its frame's tag.
  public enum Purpose: UInt8 {
    case trap = 31
    case warning = 32
  }

  private var parts: StringInterpolation = StringInterpolation(literalCapacity: 0, interpolationCount: 0)

  /// The message without a translation.
  public var english: String { parts.english }

  /// Creates a message without arguments.
  public init(stringLiteral literal: String) { parts.appendLiteral(literal) }

  /// Creates a message with arguments.
  public init(stringInterpolation: StringInterpolation) { parts = stringInterpolation }

  func write(as purpose: Purpose, to frame: inout WireWriter) {
    frame.byte(purpose.rawValue)
    frame.text(parts.template)
    frame.unsigned(UInt64(parts.arguments.count))
    for argument in parts.arguments { frame.text(argument) }
  }

  /// Does nothing unless `lab` started the program and accepts templates.
  public func send(as purpose: Purpose) {
    guard getenv("LAB_HOSTED") != nil, getenv("LAB_TEMPLATES") != nil else { return }
    var output = PipeOutput()
    output.writeFrame { write(as: purpose, to: &$0) }
  }

  /// Tells `lab` the reason, and traps with the English text, which `swift test` and a debugger show.
  func trap(file: StaticString = #fileID, line: UInt = #line) -> Never {
    send(as: .trap)
    fatalError(english, file: file, line: line)
  }
}
