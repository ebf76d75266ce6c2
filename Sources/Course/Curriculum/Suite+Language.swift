import CourseFiles
import Foundation
import Languages

extension Suite {
  /// The folder with the week's starter, handouts and hints.
  ///
  /// - Parameter courseFiles: Where the course's files are, if not beside this program.
  public func starterFolder(in courseFiles: URL? = nil) throws -> URL {
    if folder.hasPrefix("/") { return URL(fileURLWithPath: folder) }
    return try (courseFiles ?? CourseFiles.folder()).appendingPathComponent(folder)
  }

  /// The languages for which this week has a starter.
  public var languages: [any ProgrammingLanguage] {
    ProgrammingLanguages.all.filter { language in
      guard language.layout.subfolder != nil || exercise != nil else { return true }
      guard let starter = try? written(in: language).codeFolder(in: starterFolder()) else { return false }
      return FileManager.default.fileExists(atPath: starter.path)
    }
  }

  /// Its `languages`, and any other language if its contracts have a JSON form.
  public var practiceLanguages: [any ProgrammingLanguage] {
    let graded = languages
    let hasJSONForm = exercise != nil || graded.contains { $0.base != nil }
    return graded + (hasJSONForm ? [ProgrammingLanguages.other] : [])
  }

  /// The folder with its starter in a language. Throws for an exercise that is broken or not trusted.
  public func starter(in language: any ProgrammingLanguage) throws -> URL {
    try requireRunnable()
    return try written(in: language).codeFolder(in: starterFolder())
  }

  /// This week with its starter, solution and handouts in a language.
  public func written(in language: any ProgrammingLanguage) -> Suite {
    var suite = self
    suite.language = language
    return suite
  }

  /// The reference solution in this suite's language. A week's has no code in another one, so it can be graded as it is.
  public func solutionFolder(in repository: URL) -> URL {
    exercise?.folder("solution", in: language, repository: repository)
      ?? codeFolder(in: repository.appendingPathComponent("Solutions")).appendingPathComponent(folder)
  }

  /// The part of a folder that has the code in this suite's language.
  public func codeFolder(in folder: URL) -> URL {
    // All weeks share the starter for other languages.
    if language.id == ProgrammingLanguages.other.id, let shared = try? CourseFiles.folder() {
      return shared.appendingPathComponent(language.name)
    }
    let subfolder = exercise == nil ? language.layout.subfolder : "starter/" + language.id
    return subfolder.map(folder.appendingPathComponent) ?? folder
  }
}
