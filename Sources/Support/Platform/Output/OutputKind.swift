import Foundation

/// What an output option writes, and how an earlier output of that kind is recognized.
package struct OutputKind: Sendable {
  /// Whether the regular file at a path is of this kind.
  let matches: @Sendable (_ path: String) -> Bool

  /// A kind that its content identifies.
  package static func content(where matches: @escaping @Sendable (Data) -> Bool) -> OutputKind {
    OutputKind {
      (try? Data(contentsOf: URL(fileURLWithPath: $0), options: .alwaysMapped)).map(matches) ?? false
    }
  }

  /// A kind of text that its first 1,024 bytes identify.
  package static func start(where matches: @escaping @Sendable (String) -> Bool) -> OutputKind {
    content { matches(String(decoding: $0.prefix(1_024), as: UTF8.self)) }
  }

  /// A tar archive with a member of this path.
  package static func archive(containing member: String) -> OutputKind {
    OutputKind { (try? Tool.output(of: ["tar", "--list", "--occurrence", "--file", $0, member])) != nil }
  }

  /// Test results in JUnit's XML.
  package static let junit: OutputKind = start {
    $0.prefixMatch(of: /\u{FEFF}?\s*(?:<[?!][^>]*>\s*)*<testsuite/) != nil
  }

  /// One of `lab`'s self-contained HTML pages.
  package static let page: OutputKind = start {
    $0.hasPrefix("<!doctype html>") && $0.contains("content=\"default-src 'none'; ")
  }

  /// A history in Jepsen's format.
  package static let history: OutputKind = start { $0.prefixMatch(of: /\{:.*:process\b/) != nil }
}
