import Foundation
import Platform

/// A patch in the unified format, applied exactly: a hunk that does not fit is an error, never a guess.
public struct UnifiedPatch {
  private struct Hunk {
    /// The line of its header in the patch.
    let position: Int
    var firstLine: Int
    var before: [String] = []
    var after: [String] = []
  }

  public let file: URL
  /// The lines before the first file: what the patch is, and where it is known from.
  public private(set) var header: [String] = []
  /// The stages that a header's line "Stages: 1A 1B" names, if it has one: the patch is for these alone.
  public var stages: [String]? {
    header.first { $0.hasPrefix("Stages: ") }?.split(separator: " ").dropFirst().map(String.init)
  }
  /// The scenario that a header's line "Caught by: 1C.churn" expects to find the planted bug, if it has one.
  public var expectedCatcher: String? {
    header.first { $0.hasPrefix("Caught by: ") }.map { String($0.dropFirst("Caught by: ".count)) }
  }
  /// The mistake of the handouts that a header's line "Mistake: 1C.3" says the patch makes, if it has one.
  public var mistake: (stage: String, number: Int)? {
    let name = header.first { $0.hasPrefix("Mistake: ") }?.dropFirst("Mistake: ".count)
    guard let parts = name?.split(separator: "."), parts.count == 2, let number = Int(parts[1]) else {
      return nil
    }
    return (String(parts[0]), number)
  }
  /// The file and line of "Stages".
  package var stagesLocation: String { location(ofHeader: "Stages: ") }
  /// The file and line of "Caught by".
  package var catcherLocation: String { location(ofHeader: "Caught by: ") }
  private var hunks: [(path: String, hunk: Hunk)] = []

  public init(file: URL) throws {
    self.file = file
    var path: String?
    var hunk: Hunk?
    func close() { if let path, let hunk { hunks.append((path, hunk)) } }
    var lines = try FileText.withUnixLineEnds(of: file).components(separatedBy: "\n")
    while lines.last == "" { lines.removeLast() }
    for (position, line) in zip(1..., lines) {
      if line.hasPrefix("--- ") {
        close()
        hunk = nil
      } else if line.hasPrefix("+++ ") {
        let name = line.dropFirst(4).prefix { $0 != "\t" }
        path = String(name.hasPrefix("b/") ? name.dropFirst(2) : name)
      } else if line.hasPrefix("@@ ") {
        close()
        let first = line.dropFirst(4).prefix { $0.isNumber }
        guard let number = Int(first) else {
          throw LabError("\(file.path):\(position): unreadable hunk header: \(line)")
        }
        hunk = Hunk(position: position, firstLine: number)
      } else if hunk != nil {
        // Editors remove the space of an empty context line.
        switch line.first ?? " " {
        case "-": hunk?.before.append(String(line.dropFirst()))
        case "+": hunk?.after.append(String(line.dropFirst()))
        case " ":
          hunk?.before.append(String(line.dropFirst()))
          hunk?.after.append(String(line.dropFirst()))
        default: break
        }
      } else if path == nil {
        header.append(line)
      }
    }
    close()
    guard !hunks.isEmpty else { throw LabError("\(file.path) holds no change in the unified format") }
  }

  private func location(ofHeader label: String) -> String {
    "\(file.path):\((header.firstIndex { $0.hasPrefix(label) } ?? 0) + 1)"
  }

  /// The files that it changes.
  public var paths: [String] { Set(hunks.map(\.path)).sorted() }

  /// Applies every hunk. The lines that it changes must be in the file exactly once; at which line does not matter.
  public func apply(to contents: inout [String: Data]) throws {
    for (named, hunk) in hunks {
      // The paths in a diff depend on the folder in which it was made.
      let namesakes = contents.keys.filter {
        $0.split(separator: "/").last == named.split(separator: "/").last
      }
      let path = namesakes.count == 1 && hunk.firstLine > 0 ? namesakes[0] : named
      // A new file's hunk starts at line 0.
      guard let data = contents[path] ?? (hunk.firstLine == 0 ? Data() : nil) else {
        throw LabError("\(file.path):\(hunk.position): it changes \(path), which does not exist")
      }
      var lines = String(decoding: data, as: UTF8.self).replacing("\r\n", with: "\n").components(
        separatedBy: "\n")
      let places = lines.indices.filter { start in
        lines[start...].starts(with: hunk.before)
      }
      guard places.count == 1, let place = places.first else {
        throw LabError(
          "\(file.path):\(hunk.position): this hunk fits \(places.count) places in \(path); it must fit one"
        )
      }
      lines.replaceSubrange(place..<(place + hunk.before.count), with: hunk.after)
      contents[path] = Data(lines.joined(separator: "\n").utf8)
    }
  }
}
