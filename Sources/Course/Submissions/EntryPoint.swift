import Foundation
import Languages
import Localization

/// A place where a module would be a program of its own.
public struct EntryPoint: Sendable, Equatable, TextConvertible {
  public enum Kind: Sendable, Equatable {
    /// `@main`
    case attribute
    /// Code outside of any function, which a `main.swift` may hold.
    case topLevelCode
  }
  public let file: String
  public let line: Int
  public let kind: Kind

  package init(file: String, line: Int, kind: Kind) {
    self.file = file
    self.line = line
    self.kind = kind
  }

  /// Where it is, and what to do.
  public var text: Text {
    switch kind {
    case .attribute: "\(file):\(line): @main. Remove the attribute"
    case .topLevelCode:
      "\(file):\(line): a main.swift file is compiled as top-level code. Rename the file"
    }
  }

  /// The entry points in a source file. What this does not find, the compiler still may.
  package static func all(in source: Data, file: String) -> [EntryPoint] {
    guard file.hasSuffix(".swift") else { return [] }
    var text = SwiftText(source)
    var found: [EntryPoint] = []
    var firstCodeLine: Int?
    while let token = text.next() {
      firstCodeLine = firstCodeLine ?? token.line
      if token.text == "@main" { found.append(EntryPoint(file: file, line: token.line, kind: .attribute)) }
    }
    if (file as NSString).lastPathComponent.lowercased() == "main.swift" {
      found.insert(EntryPoint(file: file, line: firstCodeLine ?? 1, kind: .topLevelCode), at: 0)
    }
    return found
  }
}
