import Curriculum
import Languages

extension ProgrammingLanguages {
  /// The language of a source file, by its name; nil for any other file.
  package static func of(source path: String) -> (any ProgrammingLanguage)? {
    all.first { path.hasSuffix($0.layout.sourceSuffix) }
  }

  /// The language of a recorded submission. Intake keeps the files of only one language.
  package static func of(sources paths: some Sequence<String>) -> any ProgrammingLanguage {
    paths.compactMap(of(source:)).first ?? standard
  }

  /// Each of these languages once, with the standard one first.
  package static func distinct(_ languages: [any ProgrammingLanguage]) -> [any ProgrammingLanguage] {
    all.filter { language in languages.contains { $0.id == language.id } }
  }
}

extension Suite {
  /// This week in the language of a recorded submission's files.
  package func written(like paths: some Sequence<String>) -> Suite {
    written(in: ProgrammingLanguages.of(sources: paths))
  }
}
