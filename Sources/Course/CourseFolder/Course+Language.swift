import Curriculum
import Foundation
import Languages

extension Course {
  /// The language of a week's folder, which its files show; nil if it has no code yet.
  public func programmingLanguage(of suite: Suite) -> (any ProgrammingLanguage)? {
    let (week, languages) = (folder(of: suite), suite.languages)
    return languages.first { language in
      language.layout.moduleFolders(of: suite).contains { module in
        let files = (try? SourceFiles.all(in: week.appendingPathComponent(module))) ?? []
        return files.contains { $0.hasSuffix(language.layout.sourceSuffix) }
      }
    }
      ?? languages.first {
        FileManager.default.fileExists(atPath: week.appendingPathComponent($0.layout.manifest).path)
      }
  }

  /// A week in the language in which it was started here.
  public func asStarted(_ suite: Suite) -> Suite {
    programmingLanguage(of: suite).map(suite.written) ?? suite
  }
}
