import Curriculum
import Foundation
import Languages

/// Finds the sources to grade in a submission, also inside an archive that was packed together with a report.
public struct SubmissionOpener: Sendable {
  /// Reads the submission, and has the limits.
  public var reader = SubmissionReader()
  private let suite: Suite
  private let otherWeeks: [Suite]
  private let languages: [any ProgrammingLanguage]?

  /// Creates an opener for a week.
  ///
  /// With the weeks of the `course`, it recognizes a submission for the wrong one. By default, it accepts all of the week's languages.
  public init(
    for suite: Suite, course: [Suite] = [], accepting languages: [any ProgrammingLanguage]? = nil,
    isSandboxed: Bool
  ) {
    self.languages = languages
    self.suite = suite
    otherWeeks = course.filter { $0.week != suite.week }
    reader.isSandboxed = isSandboxed
  }

  /// Reads the folder or archive at `path`. Archives inside it are opened one level deep, if it has no work of its own.
  ///
  /// - Parameter folder: The folder or inner archive that the instructor chose among several.
  public func sources(at path: String, folder: String? = nil) throws(SubmissionRefusal) -> GradedSources {
    let outer = try reader.read(path)
    let week = SubmittedWeek(in: outer, of: suite)
    let all = outer.files.filter { SubmissionName.isArchive($0.key) }
    let chosen = all.filter { $0.key == folder }
    let archives = chosen.isEmpty && !week.hasWork && !week.hasCopy(named: folder) ? all : chosen
    guard !archives.isEmpty else {
      return try sources(in: outer, folder: folder)
    }
    guard archives.count <= reader.limits.innerArchives else {
      throw .tooManyArchives(most: reader.limits.innerArchives)
    }
    var inner = reader
    inner.limits = limits(forArchives: archives.count, in: outer, at: path)
    var found: [(name: String, sources: GradedSources)] = []
    var refusal: SubmissionRefusal?
    for (name, content) in archives.sorted(by: { $0.key < $1.key }) {
      do throws(SubmissionRefusal) {
        let files = try inner.read(archive: content)
        inner.limits.subtract(files)
        found.append((name, try sources(in: files, folder: folder)))
      } catch {
        // An archive of screenshots is not a problem, unless it is the only candidate.
        if refusal == nil || !error.isMissingSources { refusal = .inArchive(name, error) }
      }
    }
    if let first = found.first {
      guard found.allSatisfy({ $0.sources.digest == first.sources.digest }) else {
        throw .severalCopies(found.map(\.name))
      }
      return first.sources
    }
    if let refusal, !refusal.isMissingSources || week.isEmpty {
      throw refusal
    }
    return try sources(in: outer, folder: nil)
  }

  private func sources(in files: SubmittedFiles, folder: String?) throws(SubmissionRefusal) -> GradedSources {
    do { return try GradedSources(files, for: suite, folder: folder, accepting: languages) } catch {
      guard error.isMissingSources,
        let other = otherWeeks.first(where: { !SubmittedWeek(in: files, of: $0).isEmpty })
      else { throw error }
      throw .otherWeek(other.week, expected: suite.week)
    }
  }

  /// What the submission leaves of its limits. The compression ratio applies to both levels together.
  private func limits(forArchives count: Int, in outer: SubmittedFiles, at path: String) -> SubmissionLimits {
    var limits = reader.limits
    limits.subtract(outer)
    let attributes = try? FileManager.default.attributesOfItem(atPath: path)
    if attributes?[.type] as? FileAttributeType == .typeRegular, let size = attributes?[.size] as? Int {
      limits.unpackedBytes = min(limits.unpackedBytes, max(count * 1_000_000, size * limits.compressionRatio))
      limits.bytes = min(limits.bytes, limits.unpackedBytes)
    }
    limits.unpackedBytes /= count
    limits.entries /= count
    limits.bundleSeconds = max(1, limits.bundleSeconds / count)
    return limits
  }
}

extension SubmissionLimits {
  fileprivate mutating func subtract(_ read: SubmittedFiles) {
    files -= read.files.count
    bytes -= read.files.values.reduce(0) { $0 + $1.count }
  }
}

extension SubmissionRefusal {
  /// Whether the file was readable and simply has none of the week's code.
  package var isMissingSources: Bool { if case .noSources = innermost { true } else { false } }

  package var isOtherWeek: Bool { if case .otherWeek = innermost { true } else { false } }

  /// Whether the instructor can resolve it by naming the folder to grade.
  package var offersFolders: Bool {
    switch innermost {
    case .severalCopies, .severalLanguages, .excludedLanguage: true
    default: false
    }
  }

  /// The cause, without the archive that it was found in.
  package var innermost: SubmissionRefusal {
    if case .inArchive(_, let refusal) = self { refusal } else { self }
  }
}
