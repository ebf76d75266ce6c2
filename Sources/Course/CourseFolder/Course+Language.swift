import Curriculum
import Foundation
import Languages

extension Course {
  /// The language of a week's folder, which its files show; nil if it has no code yet.
  public func programmingLanguage(of suite: Suite) -> (any ProgrammingLanguage)? {
    let (week, languages) = (folder(of: suite), suite.languages)
    func has(_ path: String) -> Bool {
      FileManager.default.fileExists(atPath: week.appendingPathComponent(path).path)
    }
    if !suite.isProject, ProgrammingLanguages.otherMarkers.allSatisfy(has) {
      return ProgrammingLanguages.other
    }
    return languages.first { language in
      language.layout.moduleFolders(of: suite).contains { module in
        let files = (try? SourceFiles.all(in: week.appendingPathComponent(module))) ?? []
        return files.contains { $0.hasSuffix(language.layout.sourceSuffix) }
      }
    }
      ?? suite.practiceLanguages.first { has($0.layout.manifest) }
  }

  /// A week in the language in which it was started here.
  public func asStarted(_ suite: Suite) -> Suite {
    programmingLanguage(of: suite).map(suite.written) ?? suite
  }

  /// The language of the latest week that was started. Folders of older versions of `lab` have not recorded it.
  public func latestProgrammingLanguage(among suites: [Suite]) -> (any ProgrammingLanguage)? {
    let recorded = try? versions().programmingLanguage
    return (ProgrammingLanguages.all + [ProgrammingLanguages.other]).first { $0.id == recorded }
      ?? suites.compactMap(programmingLanguage).last
  }

  /// Throws if a week was started here in another language than the suite's.
  public func requireLanguage(of suite: Suite) throws(CourseError) {
    guard let started = programmingLanguage(of: suite), started.id != suite.language.id else { return }
    throw .otherLanguage(week: suite.week, started: started.name, wanted: suite.language.name)
  }
}
