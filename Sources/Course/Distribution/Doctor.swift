import CourseFolder
import Foundation
import Languages
import Localization
import Platform
import ProgressDatabase

/// Checks that this machine has what `lab` needs.
package enum Doctor {
  /// The result of one check.
  package struct Finding: Sendable {
    /// Whether the check passed, failed for a feature that not everyone needs, or failed.
    package enum Status: Sendable { case passed, warning, failed }

    /// What was checked.
    package let topic: Text
    /// How the check ended.
    package let status: Status
    /// What was found.
    package let text: Text
    /// What to do, unless the check passed.
    package var advice: Text?
  }

  /// Runs the checks in order, and reports each as it ends. Those that need a compiler are skipped without one.
  ///
  /// Only the `languages` are checked. If there are none, all are, and it is enough that one of them works.
  /// The engine is checked only in a `course` folder, which has its own copy.
  package static func examine(
    languages: [any ProgrammingLanguage] = [], in course: Course? = nil, _ report: (Finding) -> Void
  ) {
    let checked = ProgrammingLanguages.all.filter { language in
      languages.isEmpty || languages.contains { $0.id == language.id }
    }
    let tools = checked.map(tools(of:))
    let hasLanguage = tools.contains { $0.status == .passed }
    for (language, finding) in zip(checked, tools) {
      guard finding.status == .failed, hasLanguage, languages.isEmpty else {
        report(finding)
        continue
      }
      let advice: [Text] = ["You need it only if you write in \(language.name).", finding.advice].compactMap(
        \.self)
      report(
        Finding(topic: finding.topic, status: .warning, text: finding.text, advice: advice.joined(by: "\n  "))
      )
    }
    let hasSwift = zip(checked, tools).contains {
      $0.id == ProgrammingLanguages.standard.id && $1.status == .passed
    }
    let courseFiles = check(
      "course files", "Unpack the whole archive again, and keep bin, lib and share together."
    ) {
      Text(verbatim: try Course.resourcesPath())
    }
    report(courseFiles)
    if hasSwift {
      report(
        check("linker", "Run: sudo apt-get install build-essential libncurses6 libedit2", linker))
      if courseFiles.status == .passed {
        report(
          check(Text(verbatim: "LabKit"), "Check that the temporary folder is writable and not full.", labKit)
        )
      }
    }
    let working = zip(checked, tools).filter { $1.status == .passed }.map(\.0)
    if let finding = engine(of: working, in: course) { report(finding) }
    report(runtime())
    report(check("records", "Check that the temporary folder is writable and not full.", records))
    report(check("processes", "Run: sudo mount -t proc proc /proc", processes))
    report(curl())
    if hasLanguage { report(sandbox()) }
    guard hasSwift else { return }
    let debugger = DebuggerCheck.start()
    report(
      Finding(
        topic: "debugger", status: debugger.runs ? .passed : .warning, text: Text(verbatim: debugger.said),
        advice: debugger.runs ? nil : DebuggerCheck.mending(debugger.said)))
  }

  private static func tools(of language: any ProgrammingLanguage) -> Finding {
    let topic = Text(verbatim: language.id)
    guard language.id != ProgrammingLanguages.standard.id else {
      return check(
        topic, "Install Swift 6 from swift.org. With swiftly, run: swiftly install --use latest", swift)
    }
    return check(topic, "See: lab read install") {
      let tools = try language.tools()
      return "\(tools.version) in \(tools.root.path)"
    }
  }

  private static func check(_ topic: Text, _ advice: Text, _ test: () throws -> Text) -> Finding {
    do { return Finding(topic: topic, status: .passed, text: try test()) } catch {
      let text = (error as? LabError)?.doctorFinding ?? "\(error)"
      return Finding(topic: topic, status: .failed, text: text, advice: advice)
    }
  }

  private static func engine(of languages: [any ProgrammingLanguage], in course: Course?) -> Finding? {
    let folder = course?.folder.path ?? FileManager.default.currentDirectoryPath
    if FileSystem.forbidsPrograms(atPath: folder) {
      return Finding(
        topic: "engine", status: course == nil ? .warning : .failed,
        text: "this folder is mounted with noexec, so no program starts",
        advice: "Keep your course folder on another file system, such as your home folder's.")
    }
    guard let course, languages.contains(where: \.isInterpreted) else { return nil }
    return check(
      "engine",
      "Check that this folder is writable. If it is, install lab again."
    ) {
      for language in languages { try language.checkEngine(in: course) }
      return "the interpreter loads it"
    }
  }

  private static func swift() throws -> Text {
    let toolchain = try Toolchain.current()
    guard let major = toolchain.release?.split(separator: ".").first.flatMap({ Int($0) }), major >= 6 else {
      throw LabError(translatable: "\(toolchain.version): Swift 6 or newer is needed")
    }
    return "\(toolchain.version) in \(toolchain.root.path)"
      + (toolchain.isProxied ? ", through the proxy \(toolchain.command.path)" : "")
  }

  private static func linker() throws -> Text {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-doctor-\(UUID())")
    try FileManager.default.makeEmptyFolder(at: folder)
    defer { try? FileManager.default.removeItem(at: folder) }
    let (source, program) = (folder.path + "/main.swift", folder.path + "/main")
    try "print(1)\n".write(toFile: source, atomically: false, encoding: .utf8)
    try Tool.output(of: [
      Toolchain.current().usersCompiler.path, source, "-module-cache-path", folder.path, "-o", program,
    ])
    try Tool.output(of: [program])
    return "a small program compiles and runs"
  }

  private static func labKit() throws -> Text {
    try CompiledLabKit.isPrebuiltUsable()
      ? "precompiled for this compiler"
      : "not precompiled for this compiler: the first build compiles it into \(InstallLayout.cache.path), once"
  }

  /// Fails if libraries are shipped with the program, and the loader has chosen others.
  private static func runtime() -> Finding {
    let topic: Text = "Swift libraries"
    let loaded = Set(SwiftRuntime.libraries.map { $0.deletingLastPathComponent().path })
    let shipped = [InstallLayout.current.libraries, CurrentProcess.executable.deletingLastPathComponent()]
      .first { FileManager.default.fileExists(atPath: $0.path + "/libswiftCore.so") }?
      .resolvingSymlinksInPath()
    guard let shipped, let other = loaded.subtracting([shipped.path]).min() else {
      return Finding(
        topic: topic, status: .passed,
        text: loaded.isEmpty ? "linked statically" : Text(verbatim: loaded.sorted().joined(separator: ", ")))
    }
    let isOverridden = ProcessInfo.processInfo.environment["LD_LIBRARY_PATH"] != nil
    return Finding(
      topic: topic, status: .warning, text: "loaded from \(other), instead of lab's own in \(shipped.path)",
      advice: "lab can crash if their versions differ. "
        + (isOverridden
          ? "Run: unset LD_LIBRARY_PATH" : "Use an archive made with: lab package --output lab.tar.gz"))
  }

  private static func records() throws -> Text {
    let file = FileManager.default.temporaryDirectory.appendingPathComponent("lab-doctor-\(UUID()).sqlite")
    defer { try? FileManager.default.removeItem(at: file) }
    _ = try ProgressStore(file: file.path)
    return "SQLite opens and migrates"
  }

  private static func processes() throws -> Text {
    guard CurrentProcess.hasProcessTable else { throw LabError(translatable: "/proc is missing") }
    return "/proc is there, \(ProcessInfo.processInfo.activeProcessorCount) cores"
  }

  private static func curl() -> Finding {
    let topic = Text(verbatim: "curl")
    guard let program = Tool.find("curl") else {
      return Finding(
        topic: topic, status: .warning, text: "not on the PATH",
        advice: "Only `lab join` needs it, to reach a workshop's server. Run: sudo apt-get install curl")
    }
    return Finding(topic: topic, status: .passed, text: Text(verbatim: program.path))
  }

  private static func sandbox() -> Finding {
    do { return Finding(topic: "sandbox", status: .passed, text: try SandboxProbe.check()) } catch {
      return Finding(
        topic: "sandbox", status: .warning, text: "\(error)",
        advice: "Only `lab grade` needs it. " + SandboxRemedy.advice(for: error))
    }
  }
}
