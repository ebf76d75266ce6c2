import Curriculum
import Foundation
import Languages
import Synchronization

/// The copies of a week's package in one language in a submission, and which of them is the student's work.
struct WeekCopies {
  private let submitted: SubmittedFiles
  let suite: Suite
  let moduleFolders: [String]
  /// The folders that hold a copy, without a trailing slash. The submission's top level is "".
  let roots: Set<String>

  private static let starters = Mutex<[String: [String: Data]]>([:])

  init(in submitted: SubmittedFiles, of suite: Suite) {
    self.submitted = submitted
    self.suite = suite
    let folders = suite.language.layout.moduleFolders(of: suite)
    moduleFolders = folders
    var roots: Set<String> = []
    for path in Array(submitted.files.keys) + submitted.irregular.keys.map({ $0 + "/" }) {
      let below = "/" + path
      let starts = folders.compactMap { below.firstRange(of: "/" + $0)?.lowerBound }
      guard path.hasSuffix(suite.language.layout.sourceSuffix) || path.hasSuffix("/"),
        let start = starts.min()
      else { continue }
      roots.insert(String(below[..<start].dropFirst()))
    }
    self.roots = roots.filter { !PracticeCopy.isOne($0, in: submitted) }
  }

  /// Whether any copy differs from the starter.
  var hasWork: Bool { !roots.allSatisfy(isStarter) }

  /// The folder that is graded, with a trailing slash unless it is the top level.
  ///
  /// - Parameter chosen: The instructor's choice, with "." for the top level.
  func root(chosen: String?) throws(SubmissionRefusal) -> String {
    let candidates = root(named: chosen).map { [$0] } ?? likeliest()
    guard let first = candidates.first,
      candidates.dropFirst().allSatisfy({ sources(in: $0) == sources(in: first) })
    else { throw .severalCopies(candidates.map(Self.name)) }
    return first.isEmpty ? "" : first + "/"
  }

  /// The copy that the instructor means, who names either its folder or its source folder.
  func root(named name: String?) -> String? {
    roots.first { Self.name(of: $0) == name } ?? roots.first { sourceFolder(in: $0) == name }
  }

  /// "hw/Sources". It tells apart two languages in the same folder.
  func sourceFolder(in root: String) -> String {
    (root + "/" + suite.language.layout.sourceFolder).split(separator: "/").joined(separator: "/")
  }

  private static func name(of root: String) -> String { root.isEmpty ? "." : root }

  /// The copies that remain without untouched starters and backups.
  func likeliest() -> [String] {
    guard roots.count > 1 else { return Array(roots) }
    func preferring(_ roots: Set<String>, _ isPreferred: (String) -> Bool) -> Set<String> {
      roots.contains(where: isPreferred) ? roots.filter(isPreferred) : roots
    }
    let work = preferring(roots) { !isStarter($0) }
    let named = preferring(work) { root in
      // A copy that encloses the others stays in the running, whatever its name.
      isNamedAsWeek(root) || work.contains { Self.encloses(root, $0) }
    }
    let outer = named.filter { root in
      !named.contains { Self.encloses($0, root) && Self.isBackup(root.dropFirst($0.count)) }
    }
    let others = work.filter { root in
      !Self.isBackup(root[...]) && outer.contains { Self.encloses($0, root) && !isNamedAsWeek($0) }
    }
    return outer.union(others).sorted()
  }

  private func isNamedAsWeek(_ root: String) -> Bool {
    root == suite.week || root.hasSuffix("/" + suite.week)
  }

  private static func encloses(_ outer: String, _ inner: String) -> Bool {
    outer != inner && (outer.isEmpty || inner.hasPrefix(outer + "/"))
  }

  private static func isBackup(_ path: Substring) -> Bool {
    let words: Set<Substring> = ["old", "backup", "backups", "bak", "orig", "copy", "starter", "백업", "복사본"]
    return path.lowercased().split { !$0.isLetter }.contains(where: words.contains)
  }

  private func sources(in root: String) -> [String: Data] {
    let prefix = root.isEmpty ? "" : root + "/"
    var sources: [String: Data] = [:]
    for (path, content) in submitted.files
    where path.hasPrefix(prefix) && path.hasSuffix(suite.language.layout.sourceSuffix) {
      let own = String(path.dropFirst(prefix.count))
      if moduleFolders.contains(where: own.hasPrefix) { sources[own] = content }
    }
    return sources
  }

  func isStarter(_ root: String) -> Bool {
    if let submission = ExerciseSubmission(sources(in: root), for: suite) { return submission.isStarter }
    let key = suite.week + "/" + suite.language.id
    let starter = Self.starters.withLock { starters in
      if starters[key] == nil { starters[key] = try? GradedPackage.starter(of: suite) }
      return starters[key] ?? [:]
    }
    let sources = sources(in: root)
    // Git on Windows changes the line endings.
    return !sources.isEmpty
      && sources.allSatisfy { path, content in
        starter[path].map { content.lazy.filter { $0 != UInt8(ascii: "\r") }.elementsEqual($0) } ?? false
      }
  }
}
