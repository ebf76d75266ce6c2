#if canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#else
  import Darwin
#endif

/// One of LabKit's own messages to the student. It keeps its template and arguments, so that `lab` can translate it.
struct HostMessage: ExpressibleByStringInterpolation {
  struct StringInterpolation: StringInterpolationProtocol {
    var english: String = ""
    var template: String = ""
    var arguments: [String] = []

    init(literalCapacity: Int, interpolationCount: Int) {}

    mutating func appendLiteral(_ literal: String) {
      english += literal
      template += literal
    }

    mutating func appendInterpolation<Value>(_ value: Value) {
      let argument = String(describing: value)
      english += argument
      template += "{\(arguments.count)}"
      arguments.append(argument)
    }
  }

  /// Why a message is sent. The raw value is its frame's tag.
  enum Purpose: UInt8 {
    case trap = 31
    case warning = 32
  }

  private var parts: StringInterpolation = StringInterpolation(literalCapacity: 0, interpolationCount: 0)

  var english: String { parts.english }

  init(stringLiteral literal: String) { parts.appendLiteral(literal) }

  init(stringInterpolation: StringInterpolation) { parts = stringInterpolation }

  func write(as purpose: Purpose, to frame: inout WireWriter) {
    frame.byte(purpose.rawValue)
    frame.text(parts.template)
    frame.unsigned(UInt64(parts.arguments.count))
    for argument in parts.arguments { frame.text(argument) }
  }

  /// Does nothing unless `lab` started the program and accepts templates.
  func send(as purpose: Purpose) {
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
