import Foundation

extension Suite {
  /// The languages for which this week has a starter.
  public var languages: [any ProgrammingLanguage] {
    ProgrammingLanguages.all.filter { language in
      guard language.layout.subfolder != nil else { return true }
      guard let starter = try? written(in: language).codeFolder(in: starterFolder()) else { return false }
      return FileManager.default.fileExists(atPath: starter.path)
    }
  }

  /// This week with its starter, solution and handouts in a language.
  public func written(in language: any ProgrammingLanguage) -> Suite {
    var suite = self
    suite.language = language
    return suite
  }

  /// The reference solution in this suite's language. It has no code in another one, so it can be graded as it is.
  public func solutionFolder(in repository: URL) -> URL {
    codeFolder(in: repository.appendingPathComponent("Solutions")).appendingPathComponent(folder)
  }

  /// The part of a folder that has the code in this suite's language.
  public func codeFolder(in folder: URL) -> URL {
    language.layout.subfolder.map(folder.appendingPathComponent) ?? folder
  }
}

extension Course {
  /// The language of a week's folder, which its files show; nil if it has no code yet.
  public func programmingLanguage(of suite: Suite) -> (any ProgrammingLanguage)? {
    let (week, languages) = (folder(of: suite), suite.languages)
    return languages.first { language in
      language.layout.moduleFolders(of: suite).contains { module in
        let files = (try? Self.sourceFiles(in: week.appendingPathComponent(module))) ?? []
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
