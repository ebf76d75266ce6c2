import Foundation

/// What an output option writes. It may replace only a file of the same kind, so that a mistyped name destroys nothing.
package enum OutputKind: Sendable {
  case junit
  /// One of `lab`'s self-contained HTML pages.
  case page
  /// A history in Jepsen's format.
  case history
  /// A tar archive with a member of this path.
  case archive(containing: String)

  /// Whether the path has nothing, an empty file, or a file of this kind. Links are followed.
  package func mayReplace(_ path: String) -> Bool {
    guard let target = FileSystem.realPath(path), let status = try? FileStatus(atPath: target) else {
      return true
    }
    guard status.isRegularFile else { return false }
    guard status.size > 0 else { return true }
    let start = Self.start(ofFile: target)
    switch self {
    case .junit: return start.prefixMatch(of: /\u{FEFF}?\s*(?:<[?!][^>]*>\s*)*<testsuite/) != nil
    case .page: return start.hasPrefix("<!doctype html>") && start.contains("content=\"default-src 'none'; ")
    case .history: return start.prefixMatch(of: /\{:.*:process\b/) != nil
    case .archive(let member):
      return (try? Tool.output(of: ["tar", "--list", "--occurrence", "--file", target, member])) != nil
    }
  }

  private static func start(ofFile path: String) -> String {
    guard let file = FileHandle(forReadingAtPath: path) else { return "" }
    defer { try? file.close() }
    return String(decoding: (try? file.read(upToCount: 1_024)) ?? Data(), as: UTF8.self)
  }
}
