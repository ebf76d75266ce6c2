import CourseFolder
import Curriculum
import Distribution
import Exercises
import Foundation
import Intake
import Languages
import Platform
import Settings
import TerminalOutput

/// The forms in which `lab` itself is handed out.
extension PackageCommand {
  /// The student archive, with the public part of the settings.
  func archive(with settings: CourseSettings?) throws -> InstallArchive {
    try InstallArchive(studentTree(with: settings), container: containerContents(for: settings))
  }

  func write(_ archive: InstallArchive) throws {
    let processor = archive.tree.processor
    let suffix = processor == .current ? "" : "-for-" + processor.rawValue
    let output = output ?? archive.topFolder + suffix + ".tar.gz"
    let file = URL(fileURLWithPath: output)
    if let source = release.binaries, FileSystem.realPath(source) == FileSystem.realPath(output) {
      throw UsageError("\(output) would replace the archive of --binaries. Name another file with --output")
    }
    if (try? FileStatus(atPath: output))?.isFolder == false {
      _ = try OutputFile(
        output, kind: .archive(containing: archive.topFolder + "/bin/lab"), option: "--output")
    }
    let requirements = try packing(output) { try archive.write(to: file) }
    Screen.say("Wrote \(output) (\(try megabytes(in: output)) MB) and \(output).sha256")
    Screen.say(requirements.text)
    let command = "tar -xf \(file.lastPathComponent.asShellWord) && \(archive.topFolder)/bin/lab install"
    Screen.say(instructor ? "To install it: \(command)" : "Students run: \(command)")
  }

  func writeWheel(with settings: CourseSettings?) throws {
    let folder = output ?? "."
    guard ![".whl", ".gz", ".zip"].contains(where: folder.hasSuffix) else {
      throw UsageError(
        "--output: name a folder. Installers read a wheel's version and platform from its name, so lab chooses that"
      )
    }
    try OutputFolder.check(folder, option: "--output", earlierFiles: [])
    let wheel = try Wheel(studentTree(with: settings))
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
    let written = try packing("the wheel") { try wheel.write(into: URL(fileURLWithPath: folder)) }
    let path = ((output ?? "") as NSString).appendingPathComponent(written.fileName)
    Screen.say("Wrote a wheel of \(try megabytes(in: path)) MB. Hand it out under this name:")
    Screen.say(verbatim: path)
    Screen.say(written.requirements.text)
    Screen.say("Students run one of: uv tool install FILE, pipx install FILE, pip install FILE")
  }

  func writeDevContainer(in path: String) throws {
    try OutputFolder.check(path, option: "--devcontainer", earlierFiles: [])
    let settings = try readSettings()
    let tree = try studentTree(with: settings)
    var own = tree
    own.binaries = nil
    let trees = tree.processor == own.processor ? [tree] : [own, tree]
    let contents = containerContents(for: settings)
    let folder = (path as NSString).appendingPathComponent(".devcontainer")
    let kept = try packing(folder) {
      try DevContainer(contents, trees: trees, in: URL(fileURLWithPath: path)).update()
    }
    Screen.say(
      "Wrote \(folder), with \(contents.names), for \(trees.map(\.processor.rawValue).joined(separator: " and "))."
    )
    if trees.count == 1 {
      Screen.say("The other processor emulates it. To avoid that, add its archive with --binaries.")
    }
    try reportSettings(settings)
    for name in kept {
      Screen.warn("Your \(name) differs, and was kept. To finish, replace it with \(name).new.")
    }
  }

  private func studentTree(with settings: CourseSettings?) throws -> InstallTree {
    var tree = try release.tree(listing: StudentListing.self)
    tree.additions[SettingsFile.name] = try settings?.publicText
    let suites = handedOutSuites(under: settings)
    try requireReady(suites, under: settings ?? CourseSettings())
    let exercises = suites.compactMap(\.exercise)
    tree.addFiles = { courseFiles in
      // An installed exercise that one of the class replaces must not return.
      try FileManager.default.makeEmptyFolder(
        at: courseFiles.appendingPathComponent(ExerciseFolder.parentName))
      for exercise in exercises { try exercise.handOut(into: courseFiles) }
    }
    return tree
  }

  /// For the selected language, or else for all that the assigned weeks accept.
  private func containerContents(for settings: CourseSettings?) -> ContainerDefinition.Contents {
    let settings = settings ?? CourseSettings()
    return ContainerDefinition.Contents(
      for: programming.language.map { [$0] } ?? assignedWeeks(of: settings).flatMap(settings.languages))
  }

  private func megabytes(in path: String) throws -> String {
    String(format: "%.1f", Double(try FileStatus(atPath: path).size) / 1e6)
  }
}
