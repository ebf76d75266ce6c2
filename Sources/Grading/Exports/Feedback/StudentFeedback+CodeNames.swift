import CourseFolder
import Curriculum
import Decisions
import GradePolicy
import GradebookDatabase
import Localization
import Submissions

extension OpenGradebook {
  /// What code spans are called in the language of the submission that counts for a stage.
  func codeNames(stage: String, digest: String?) throws -> CodeNames {
    guard let digest, let suite = suites.first(where: { $0.stages.contains { $0.id == stage } }) else {
      return CodeNames()
    }
    return suite.written(like: try gradebook.paths(of: digest)).codeNames
  }
}

extension StudentFeedback {
  /// This feedback with each stage's messages in the names of its submission's programming language.
  ///
  /// Those messages are translated now, because the stages on one page may differ in language.
  package func usingCodeNames(from open: OpenGradebook) throws -> StudentFeedback {
    var feedback = self
    for stage in grade.stages {
      guard let own = scenarios[stage.id], !own.allSatisfy(\.isPassed) else { continue }
      let names = try open.codeNames(stage: stage.id, digest: stage.digest)
      guard !names.replacements.isEmpty else { continue }
      func renamed(_ text: Text) -> Text {
        Text(verbatim: text.rendered(by: Language.translator, names: names))
      }
      feedback.scenarios[stage.id] = own.map { original in
        var scenario = original
        scenario.words = original.words.map(renamed)
        if let run = original.run { scenario.run?.words = renamed(run.words) }
        return scenario
      }
    }
    return feedback
  }
}
