import Foundation
import GradebookDatabase
import Rosters
import Submissions

/// Adds the teammates that a submission names under "Team" in its form to its owners.
///
/// A student's own work is never replaced because another student names them.
struct DeclaredTeams {
  let directory: StudentDirectory
  /// The digests of the week's recorded submissions, by student.
  let digests: [String: Set<String>]
  private(set) var remarks: [String] = []

  init(directory: StudentDirectory, recorded: [Submission]) {
    self.directory = directory
    digests = Dictionary(recorded.map { ($0.student, [$0.digest]) }) { $0.union($1) }
  }

  /// - Parameter answers: What each file says under "Team", if anything.
  mutating func owners(_ owners: [Ownership], of files: [FoundFile], answers: [String?]) -> [Ownership] {
    let declared = answers.map { members(in: $0 ?? "") }
    /// Who each student's own files name.
    var named: [String: Set<String>] = [:]
    for index in files.indices where files[index].canHoldCode {
      for student in owners[index].students {
        named[student.id, default: []].formUnion(declared[index].known.map(\.id))
      }
    }
    return files.indices.map { index in
      guard case .known(let students, let basis) = owners[index], basis != .hand else { return owners[index] }
      let others = declared[index].known.filter { !students.contains($0) }
      if let unknown = declared[index].unknown.first, basis == .token {
        // A hold would let any participant block a classmate's grade.
        remarks.append(
          "\(students[0].label) names the teammate \"\(unknown.prefix(40))\", who is not on the roster")
      } else if let unknown = declared[index].unknown.first {
        return .uncertain(
          reason:
            "its \(SubmissionForm.fileName) names the teammate \"\(unknown.prefix(40))\", who is not on the roster",
          candidates: students + others)
      }
      let shared = Set(students.flatMap { digests[$0.id] ?? [] })
      let teammates = others.filter { other in
        let agrees =
          named[other.id].map { !$0.isDisjoint(with: students.map(\.id)) }
          ?? (digests[other.id, default: []].isSubset(of: shared) && TeamName.mayMeanNone(other.team))
        if !agrees {
          remarks.append(
            "\(files[index].path) names \(other.label) as a teammate, who has other work or another team, so it does not "
              + "count for them. To change that: lab gradebook assign")
        }
        return agrees
      }
      return .known(students + teammates, basis)
    }
  }

  /// Each line or comma-separated part has ids, e-mail addresses or a name.
  private func members(in answer: String) -> (known: [Student], unknown: [String]) {
    var (known, unknown): ([Student], [String]) = ([], [])
    for part in answer.split(separator: /[,;&\n]|\sand\s/).prefix(50)
    where !TeamName.mayMeanNone(part) {
      let words = part.split { $0.isWhitespace || "()<>:*/".contains($0) }.map {
        $0.trimmingCharacters(in: [".", "-"])
      }
      var found = words.compactMap {
        (directory.students(.id, $0) + directory.students(.email, $0)).uniqued().only
      }
      unknown += words.filter {
        $0.count > 4 && $0.allSatisfy(\.isNumber) && directory.students(.id, $0).isEmpty
      }
      let name = words.joined(separator: " ").trimmingCharacters(in: .whitespaces)
      if found.isEmpty,
        let student = directory.students(named: name).only ?? directory.students(.login, name).only
      {
        found = [student]
      }
      if found.isEmpty { unknown.append(name) }
      known += found
    }
    return (known.uniqued(), unknown)
  }
}
