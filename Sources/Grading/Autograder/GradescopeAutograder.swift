import Curriculum
import Distribution
import Foundation
import GradebookDatabase
import Intake
import Languages
import Platform
import Settings
import SharedRecords

/// A folder that makes Gradescope grade with `lab`: packed as a zip, it is the autograder of an assignment.
///
/// Gradescope runs `setup.sh` once, in what becomes the image, and `run_autograder` for each submission, in a container of its
/// own: the archive lies in `/autograder/source` then, what a student handed in in `/autograder/submission`, and the result is
/// expected in `/autograder/results/results.json`.
public struct GradescopeAutograder {
  public let folder: URL
  public let item: GradeItem
  /// The item's weeks.
  public let suites: [Suite]
  /// The autograder's timeout on Gradescope.
  public let minutes: Int

  /// Gradescope's default timeout.
  public static let defaultMinutes = 10

  public init(for item: GradeItem, suites: [Suite], in folder: URL, minutes: Int = defaultMinutes) {
    self.minutes = minutes
    self.item = item
    self.suites = suites
    self.folder = folder
  }

  /// Whether Ubuntu 22.04 for x86-64 can run a copy of `lab`.
  static func defaultImageMeets(_ requirements: SystemRequirements) -> Bool {
    requirements.processor == .amd64 && (requirements.glibcMinor ?? .max) <= 35
  }

  /// The languages in which its weeks may be submitted.
  func languages(under settings: CourseSettings) -> ContainerDefinition.Contents {
    ContainerDefinition.Contents(for: suites.flatMap(settings.languages))
  }

  /// Writes the folder, and returns what its `lab` needs. Throws if it is there and is not empty.
  ///
  /// - Parameters:
  ///   - keys: What the seeds come from: the class's, so that all get the same.
  ///   - privateScenarios: The text of the file of private scenarios.
  ///   - lab: The copy of `lab` that grades there.
  func write(
    _ settings: CourseSettings, keys: [SeedKey], privateScenarios: String = "", lab: InstallTree
  ) throws -> SystemRequirements {
    let files = FileManager.default
    guard ((try? files.contentsOfDirectory(atPath: folder.path)) ?? []).isEmpty else {
      throw GradebookError.refused("\(folder.path) is not empty. Name a folder that does not exist yet.")
    }
    do {
      try FileSystem.makePrivateFolderWithParents(folder.path)
      let layout = InstallLayout(prefix: folder.appendingPathComponent("lab"))
      let requirements = try lab.writeForShipping(to: layout)
      let place = folder.appendingPathComponent("class")
      try files.createDirectory(at: place, withIntermediateDirectories: true)
      let gradebook = try Gradebook(file: place.appendingPathComponent("gradebook.sqlite").path)
      for key in keys { try gradebook.adopt(key) }
      try Data(settings.autograderText(for: item).utf8).write(
        to: place.appendingPathComponent(SettingsFile.name))
      try Data(privateScenarios.utf8).writePrivately(
        to: place.appendingPathComponent(PrivateScenarios.fileName))
      for exercise in suites.compactMap(\.exercise) {
        // Every user may read lab's folder, from which the setup builds the starter.
        try exercise.copy(into: layout.courseFiles, withPrivateChecks: false)
        try exercise.copy(into: place, withPrivateChecks: true)
      }
      for (name, script) in [("setup.sh", setup(for: settings)), ("run_autograder", run)] {
        let file = folder.appendingPathComponent(name)
        try Data(script.utf8).write(to: file)
        try files.setAttributes([.posixPermissions: 0o755], ofItemAtPath: file.path)
      }
      return requirements
    } catch let error as CocoaError {
      throw GradebookError.refused("cannot write \(folder.path): \(error.localizedDescription)")
    }
  }

  private static let swiftSetup: String = """
    apt-get install -y --no-install-recommends build-essential ca-certificates curl libcurl4-openssl-dev libedit2 \\
      libncurses-dev libxml2-dev
    if ! command -v swift >/dev/null; then
      . /etc/os-release
      version=${SWIFT_VERSION:-\(ContainerDefinition.swiftRelease)}
      curl -fsSL "https://download.swift.org/swift-$version-release/$ID${VERSION_ID//./}/swift-$version-RELEASE/\\
    swift-$version-RELEASE-$ID$VERSION_ID.tar.gz" | tar -xz --strip-components=1 -C /
    fi
    """

  private static let goSetup: String = """
    if ! command -v go >/dev/null; then
      apt-get install -y --no-install-recommends ca-certificates curl
      curl -fsSL "https://go.dev/dl/go${GO_VERSION:-\(ContainerDefinition.goRelease)}.linux-$(dpkg --print-architecture).tar.gz" |
        tar -xz -C /usr/local
    fi
    """

  private func setup(for settings: CourseSettings) -> String {
    let starters = suites.flatMap { suite in
      let name = suite.exercise == nil ? suite.folder : "\(ExerciseFolder.parentName)/\(suite.week)"
      return settings.languages(of: suite).map {
        let starter = suite.written(in: $0).codeFolder(in: URL(fileURLWithPath: "/" + name))
        return "lab/share/lab\(starter.path) --week \(suite.week)"
      }
    }
    let languages = languages(under: settings)
    let installations =
      (languages.hasSwift ? [Self.swiftSetup] : []) + (languages.hasGo ? [Self.goSetup] : [])
    let builds = starters.map {
      "grade \($0) || LAB_STUDENT_USER=nobody grade \($0) --unsandboxed"
    }
    return """
      #!/usr/bin/env bash
      # Gradescope runs this once, in the image that all submissions of \(item.name) are graded in.
      set -euo pipefail
      cd "$(dirname "$0")"
      # A zip file may lose the permissions.
      chmod +x lab/bin/lab
      chmod -R u+rwX,go=rX lab
      lab/bin/lab --version
      export DEBIAN_FRONTEND=noninteractive
      apt-get update
      apt-get install -y --no-install-recommends bubblewrap python3 tzdata
      \(installations.joined(separator: "\n"))
      # The course's own files are built now, once, and not for each submission.
      grade() {
        lab/bin/lab grade --seeds 1 --gradebook /tmp/setup.sqlite "$@"
      }
      \(builds.joined(separator: "\n"))

      """
  }

  private var run: String {
    """
    #!/usr/bin/env bash
    # Gradescope runs this for each submission of \(item.name).
    set -euo pipefail
    cd "$(dirname "$0")"
    lab=$PWD/source/lab/bin/lab
    # The seeds and the results are in these two folders, which only their owner may enter.
    chmod go-rwx .
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    cp -R source/class/* "$work"
    chmod -R u+rwX,go= "$work"
    export XDG_STATE_HOME=$work/state
    mkdir -p "$work/submissions" results
    cp -R submission "$work/submissions/student"
    # Gradescope knows the student and the assignment, whatever the archive says.
    "$lab" gradebook assign "$work/submissions/student" student \(item.scope.option) --gradebook "$work/gradebook.sqlite"
    # Gradescope gives 0 points after its timeout, so grading stops early enough to report what is finished.
    minutes=\(minutes)
    stop=$((minutes * 60 - 45))
    grade() {
      timeout --signal=KILL "$1" "$lab" grade "$work/submissions" \(item.scope.option) --gradebook "$work/gradebook.sqlite" \\
        --trust --jobs 1 "${@:2}"
    }
    status=0
    options=()
    grade $stop || status=$?
    # If the container allows no sandbox, the student's code is compiled and run as an unprivileged user.
    if [ $status = 64 ]; then
      status=0
      export LAB_STUDENT_USER=nobody
      options=(--unsandboxed)
      grade $((stop > SECONDS ? stop - SECONDS : 1)) "${options[@]}" || status=$?
    fi
    # Killed for time or memory, or an error in lab, which includes a compiler or a node that ran out of memory.
    if [ $status = 137 ] || [ $status = 70 ]; then
      status=0
      grade 30 --partial "${options[@]}" || status=$?
    fi
    # A file that cannot be read gets no points here, with the reason: the student sees it and can submit again.
    [ $status = 0 ] || [ $status = 4 ] || exit $status
    "$lab" gradebook accept student \(item.name) --gradebook "$work/gradebook.sqlite" --reason Gradescope
    "$lab" gradebook --gradebook "$work/gradebook.sqlite" \(item.scope.option) --student student \\
      --export gradescope results/results.json

    """
  }
}
