import Curriculum
import Languages

/// The copies of a week in a submission, in all of its languages. Decides which language is graded.
struct SubmittedWeek {
  private let submitted: SubmittedFiles
  private let languages: [WeekCopies]

  init(in submitted: SubmittedFiles, of suite: Suite) {
    self.submitted = submitted
    // Work from before an exercise was renamed has the former module.
    let formerModules = (suite.exercise?.formerNames ?? []).map { [ExerciseFolder.module(of: $0)] }
    let versions = ([suite.modules] + formerModules).map { modules in
      var suite = suite
      suite.modules = modules
      return suite.languages.map { WeekCopies(in: submitted, of: suite.written(in: $0)) }
    }
    let present = versions.filter { $0.contains { !$0.roots.isEmpty } }
    let withWork = present.count > 1 ? present.first { $0.contains(where: \.hasWork) } : nil
    languages = withWork ?? present.first ?? versions[0]
  }

  /// Whether there is no copy at all.
  var isEmpty: Bool { languages.allSatisfy(\.roots.isEmpty) }

  /// Whether any copy differs from its starter.
  var hasWork: Bool { languages.contains(where: \.hasWork) }

  /// The path of the script with which a student runs a program in a language that `lab` does not build.
  private var scriptOfOtherLanguage: String? {
    let name = ProgrammingLanguages.other.layout.manifest
    return submitted.files.keys.filter { path in
      ("/" + path).hasSuffix("/" + name)
        && ProgrammingLanguages.otherMarkers.allSatisfy {
          submitted.files[path.dropLast(name.count) + $0] != nil
        }
    }.min()
  }

  func hasCopy(named name: String?) -> Bool { languages.contains { $0.root(named: name) != nil } }

  /// The week in the language that is graded, and its folder as `WeekCopies.root` gives it.
  ///
  /// A source folder that the instructor has `chosen` is graded even if its language is not `accepted`.
  func graded(chosen: String?, accepted: [any ProgrammingLanguage]) throws(SubmissionRefusal) -> (
    suite: Suite, root: String, isStarter: Bool
  ) {
    func isAccepted(_ copies: WeekCopies) -> Bool { accepted.contains { $0.id == copies.suite.language.id } }
    if !hasWork, let script = scriptOfOtherLanguage { throw .otherLanguage(script: script) }
    let named = languages.filter { $0.root(named: chosen) != nil }
    let present = named.isEmpty ? languages.filter { !$0.roots.isEmpty } : named
    let work = present.filter(\.hasWork)
    guard work.count <= 1 else {
      throw .severalLanguages(work.flatMap { $0.likeliest().map($0.sourceFolder) })
    }
    guard let copies = work.first ?? present.first(where: isAccepted) ?? present.first else {
      throw .noSources(
        expected: languages.filter(isAccepted).flatMap(\.moduleFolders),
        archive: submitted.files.keys.filter(SubmissionName.isArchive).min())
    }
    let root = try copies.root(chosen: chosen)
    let folder = copies.sourceFolder(in: root)
    guard isAccepted(copies) || chosen == folder else {
      throw .excludedLanguage(copies.suite.language.name, folder: folder, accepted: accepted.map(\.name))
    }
    return (copies.suite, root, copies.isStarter(String(root.dropLast())))
  }
}
