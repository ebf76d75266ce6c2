import Curriculum
import GradebookDatabase
import Runner
import SharedRecords

extension AttemptEnd {
  /// Records that the code was written for other versions of some fixed files, and the stages in which it did not run with the course's.
  mutating func noteMismatch(of files: [String], scores: [ScenarioRecord], stages: [String]) {
    guard !files.isEmpty else { return }
    let broken = scores.filter {
      [.crashed, .exited].contains(Outcome(rawValue: $0.outcome))
        || $0.requirementID == ExerciseFolder.contractRequirementID
    }
    let didBuild = outcome != Outcome.didNotBuild.rawValue
    contractMismatch = ContractMismatch(
      files: files, brokenStages: didBuild ? Set(broken.map(\.stage)).sorted() : stages)
    remarks.append("graded with the course's \(files.joined(separator: ", ")); the student's differs")
  }
}
