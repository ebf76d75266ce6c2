import Foundation
import GradebookDatabase
import Rosters

extension StudentDirectory {
  /// The students in the answer under "Team", and the names that fit none.
  ///
  /// Each line or comma-separated part has ids, e-mail addresses or a name.
  func members(in answer: String) -> (known: [Student], unknown: [String]) {
    var (known, unknown): ([Student], [String]) = ([], [])
    for part in answer.split(separator: /[,;&\n]|\sand\s/).prefix(50)
    where !TeamName.mayMeanNone(part) {
      let words = part.split { $0.isWhitespace || "()<>:*/".contains($0) }.map {
        $0.trimmingCharacters(in: [".", "-"])
      }
      var found = words.compactMap {
        (students(.id, $0) + students(.email, $0)).uniqued().only
      }
      unknown += words.filter {
        $0.count > 4 && $0.allSatisfy(\.isNumber) && students(.id, $0).isEmpty
      }
      let name = words.joined(separator: " ").trimmingCharacters(in: .whitespaces)
      if found.isEmpty,
        let student = students(named: name).only ?? students(.login, name).only
      {
        found = [student]
      }
      if found.isEmpty { unknown.append(name) }
      known += found
    }
    return (known.uniqued(), unknown)
  }
}
