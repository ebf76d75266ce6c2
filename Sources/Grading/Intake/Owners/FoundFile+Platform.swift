import GradebookDatabase
import Platform
import Rosters
import Submissions

extension [FoundFile] {
  /// Decides which part of each name a platform wrote. One name can fit several platforms, but a download comes from only one.
  func withPlatforms(_ directory: StudentDirectory) -> [FoundFile] {
    func folder(of file: FoundFile) -> String {
      file.folderName == nil ? file.path.parentPath : file.path.parentPath.parentPath
    }
    let downloads = Dictionary(grouping: filter { $0.canHoldCode || !$0.name.readings.isEmpty }, by: folder)
    let platforms = downloads.mapValues(\.likeliestPlatforms)
    return map { file in
      var file = file
      let fitting = file.name.readings.filter { platforms[folder(of: file), default: []].contains($0.kind) }
      let readings = fitting.isEmpty ? file.name.readings : fitting
      // A group's name may end in a number, which looks like Canvas's user id.
      let ofTeam = readings.first { $0.kind == readings[0].kind && $0.isOfCanvasTeam(in: directory) }
      file.name.platform = ofTeam ?? readings.first
      if case .canvas(let name, _, _, let isLate, _) = file.name.platform {
        // "20271001_1_2_raft" is more likely a student's own name for a file.
        file.isNamedByPlatform = isLate || ofTeam != nil || !name.allSatisfy(\.isNumber)
      } else {
        file.isNamedByPlatform = !fitting.isEmpty
      }
      return file
    }
  }

  /// The platforms that fit most of a download's names, and more than half of them.
  ///
  /// Blackboard's "Lab_1_20270001_attempt_…" fits Canvas too, but as the files of one user, so the number of users breaks a tie.
  fileprivate var likeliestPlatforms: [PlatformName.Kind] {
    let fits = PlatformName.Kind.allCases.map { kind in
      let accounts = compactMap { $0.name.readings.first { $0.kind == kind }?.account }
      return (kind: kind, score: (files: accounts.count, users: Set(accounts).count))
    }
    guard let best = fits.max(by: { $0.score < $1.score })?.score, 2 * best.files > count else { return [] }
    return fits.filter { $0.score == best }.map(\.kind)
  }
}

extension PlatformName {
  fileprivate func isOfCanvasTeam(in directory: StudentDirectory) -> Bool {
    guard case .canvas(let name, let user, _, _, _) = self else { return false }
    return directory.team(name).contains { $0.otherIDs[.canvas] ?? $0.id == user }
  }
}
