import Curriculum
import Foundation
import Languages

/// Recognises a course folder that has no `.lab`, such as a fresh git clone.
extension Course {
  /// Whether `.lab` is set up. It is not in a fresh clone.
  package var isCreated: Bool { FileManager.default.fileExists(atPath: Self.versionsFile(in: folder).path) }

  /// The weeks that have a folder here, each in its programming language.
  package func started(among suites: [Suite]) -> [Suite] {
    suites.filter { FileManager.default.fileExists(atPath: folder(of: $0).path) }
      // An exercise's name is an ordinary word, which any folder may have.
      .filter { $0.exercise == nil || programmingLanguage(of: $0) != nil }.map(asStarted)
  }

  /// The names of the units that were started here and still have their folder, but are not among `suites`.
  package func missingUnits(among suites: [Suite]) -> [String] {
    ((try? versions().starters.keys.sorted()) ?? []).filter { name in
      !suites.contains { $0.week == name }
        && FileManager.default.fileExists(atPath: folder.appendingPathComponent(name).path)
    }
  }

  /// The nearest course folder around a directory, also if only its weeks show that it is one; nil if there is none.
  ///
  /// A clone has no marker if an earlier `lab` started it, or if the repository is a single week.
  /// Throws in such a single week if the folder around it cannot become its course folder.
  package static func recognised(around directory: URL, weeks suites: [Suite]) throws(CourseError) -> Course?
  {
    let folders = directory.foldersUpwards
    let marked = folders.first(where: isMarked)
    let inside = folders.prefix { $0 != marked }
    for (index, folder) in inside.enumerated() {
      let weeks = suites.filter { isWeek($0, in: folder.appendingPathComponent($0.week)) }.map(\.week)
      let isAtHand = index == 0 || weeks.contains(inside[index - 1].lastPathComponent)
      if !weeks.isEmpty, isAtHand, canBeCourse(folder, weeks: weeks) { return Course(folder: folder) }
    }
    if let marked { return Course(folder: marked) }
    for folder in folders where isRepository(folder) {
      guard let suite = suites.first(where: { isWeek($0, in: folder) }) else { continue }
      throw .weekAlone(folder: folder.path, week: suite.week)
    }
    return nil
  }

  /// Whether a folder has `.lab`, or the marker that a clone keeps.
  ///
  /// The marker counts only beside a week or a project, because it is easily left behind when a course is deleted.
  static func isMarked(_ folder: URL) -> Bool {
    if Course(folder: folder).isCreated { return true }
    guard FileManager.default.fileExists(atPath: markerFile(in: folder).path) else { return false }
    return ((try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []).contains {
      !layouts(usingLabIn: folder.appendingPathComponent($0)).isEmpty
    }
  }

  private static func isRepository(_ folder: URL) -> Bool {
    FileManager.default.fileExists(atPath: folder.appendingPathComponent(".git").path)
  }

  /// The layouts whose manifest is in a folder, and looks for its library in `.lab`.
  private static func layouts(usingLabIn folder: URL) -> [SourceLayout] {
    ProgrammingLanguages.all.map(\.layout).filter {
      let manifest = try? String(contentsOf: folder.appendingPathComponent($0.manifest), encoding: .utf8)
      return manifest?.contains("../.lab/") == true
    }
  }

  private static func isWeek(_ suite: Suite, in folder: URL) -> Bool {
    layouts(usingLabIn: folder).contains { layout in
      layout.moduleFolders(of: suite).allSatisfy {
        FileManager.default.fileExists(atPath: folder.appendingPathComponent($0).path)
      }
    }
  }

  /// A folder that merely has a week among other things, such as a home or download folder, cannot.
  private static func canBeCourse(_ folder: URL, weeks: [String]) -> Bool {
    let home = ProcessInfo.processInfo.environment["HOME"] ?? NSHomeDirectory()
    guard folder.resolvingSymlinksInPath().path != URL(fileURLWithPath: home).resolvingSymlinksInPath().path,
      !isOwnSources(folder), let names = try? FileManager.default.contentsOfDirectory(atPath: folder.path)
    else { return false }
    return isRepository(folder)
      || names.allSatisfy { $0.hasPrefix(".") || $0 == "course.yaml" || weeks.contains($0) }
  }

  static func isOwnSources(_ folder: URL) -> Bool {
    FileManager.default.fileExists(atPath: folder.appendingPathComponent("Labs/LabKit/Package.swift").path)
  }
}

extension URL {
  /// This folder and each one above it.
  package var foldersUpwards: [URL] {
    Array(
      sequence(first: standardizedFileURL) {
        $0.pathComponents.count > 1 ? $0.deletingLastPathComponent().standardizedFileURL : nil
      })
  }
}
