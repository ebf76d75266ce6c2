import Foundation
import Platform

extension PythonLanguage {
  /// The words that run a module of `labbuild`. The current folder is first on the module path, so it must not be the student's.
  func command(_ module: String, _ job: BuildJob) throws -> [String] {
    try [
      "/usr/bin/env", "-C", job.place + "/.lab/python", PythonInterpreter.current().executable, "-E", "-S",
      "-Xutf8", "-m", module,
    ]
  }

  func build(_ job: BuildJob) throws -> BuiltProgram {
    let suite = job.suite
    let entryPoint = layout.entryPoint(of: suite)
    let sources = try job.sourceDigests().keys.filter {
      $0 == entryPoint || layout.isStudentSource($0, of: suite)
    }
    for path in layout.moduleFolders(of: suite) + [entryPoint]
    where !sources.contains(where: { $0.hasPrefix(path) }) {
      let missing: Text =
        "\(path) is missing. Type `lab start \(suite.week)`: it adds what is missing and leaves your files as they are"
      throw BuildFailure(errors: [missing], logFile: nil)
    }
    let program = BuildJob.products(of: suite, job.configuration) + "/" + suite.product + layout.programSuffix
    let result = try job.run(
      command("labbuild", job) + [
        "\(job.place)/\(suite.week)/\(layout.sourceFolder)", "\(job.place)/\(program)",
      ]
        + sources.sorted().map { String($0.dropFirst(layout.sourceFolder.count)) })
    guard result.succeeded, let json = result.output.split(separator: "\n").last,
      let report = try? JSONDecoder().decode(Report.self, from: Data(json.utf8))
    else {
      throw LabError(translatable: "Python could not check the sources: \(String(result.output.suffix(600)))")
    }
    let needs = report.needs.map { $0.need(below: layout.sourceFolder) }
    guard report.errors.isEmpty else {
      let errors = report.errors.map { $0.text(in: layout, of: suite) }
      var failure = try BuildFailure(errors: errors + notes(onUnmet: needs), logFile: nil)
      // The other errors are the course's own rules, which hold in every version.
      if !needs.isEmpty || report.errors.contains(where: { $0.kind == "syntax" }) {
        failure.versionNeeds = needs
      }
      throw failure
    }
    var built = BuiltProgram(path: job.course.folder.appendingPathComponent(program).path, forbiddenUses: [])
    built.versionNeeds = needs
    built.warnings = report.typos.map {
      "\(layout.sourceFolder + $0.path):\($0.line): the attribute `\($0.name)` is assigned but never read. Did you mean `\($0.similar)`?"
    }
    built.warnings += report.slips.map { $0.text(in: layout, of: suite) }
    built.warnings += try notes(onUnmet: needs)
    return built
  }

  /// Names the newest feature that this interpreter lacks, because the student's editor and pytest may use another one.
  private func notes(onUnmet needs: [VersionNeed]) throws -> [Text] {
    let interpreter = try PythonInterpreter.current()
    guard let release = LanguageVersion(in: interpreter.version),
      let need = needs.first(where: { $0.version > release })
    else { return [] }
    return [
      need.text(in: self) + ". "
        + "lab uses \(interpreter.version), in \(interpreter.executable). Rewrite this, or set LAB_PYTHON to a newer one's path."
    ]
  }
}

/// What `labbuild` prints.
private struct Report: Decodable {
  struct Typo: Decodable {
    let path: String
    let line: Int
    let name: String
    let similar: String
  }

  let errors: [Finding]
  let typos: [Typo]
  let slips: [Finding]
  let needs: [PythonNeed]
}

/// An error or a slip that `labbuild` found.
private struct Finding: Decodable {
  let path: String
  let line: Int
  /// "syntax", "import", "ownImport", "misplaced", "entryPoint", "breakpoint", "classSent" or a `ForbiddenKind`.
  let kind: String
  let subject: String

  func text(in layout: SourceLayout, of suite: any WeekPackage) -> Text {
    let start = Text(verbatim: "\(layout.sourceFolder)\(path):\(line): ")
    if ForbiddenKind(rawValue: kind) == .randomness, suite.isProject {
      return start
        + "a run with `\(subject)` cannot be repeated. Use `context.randint` in a node, and `client.randint` in the workload."
    }
    if let forbidden = ForbiddenKind(rawValue: kind) {
      return start
        + "a node may not use `\(subject)`: \(forbidden.reason). Instead: \(Self.cure(for: forbidden))."
    }
    let package = suite.modules.map(layout.moduleName).first ?? ""
    let text: Text =
      switch kind {
      case "import":
        """
        cannot import `\(subject)`. A node may use only the standard library, labkit and your own package, as in \
        `from \(package).MODULE import NAME`.
        """
      case "misplaced":
        """
        move \(layout.sourceFolder + subject) into \(layout.sourceFolder + package)/, because only that package is built. \
        Then import it as in `from \(package).MODULE import NAME`.
        """
      case "ownImport": "import your own modules by their full names, as in `from \(subject) import NAME`."
      case "breakpoint":
        "`breakpoint()` is skipped in a test run. To stop there in a failing run, type: lab replay --debug"
      case "classSent": "this sends the class `\(subject)`. To send a message, write `\(subject)(...)`."
      case "entryPoint":
        "`\(subject)` is missing. Delete this file, and restore it with: lab start \(suite.week)"
      default: Text(verbatim: subject)
      }
    return start + text
  }

  private static func cure(for kind: ForbiddenKind) -> Text {
    switch kind {
    case .randomness: "use `context.randint(low, high)`"
    case .hashing: "use `stable_hash`"
    case .clock: "read `context.uptime_ms`, and wait with `context.set_timer(name, after_ms)`"
    case .file: "use `context.persist(key, value)`, and read `disk` in `start`"
    case .network: "use `context.send(message, to)`"
    case .sharedState: "keep the value in an attribute of `self`, created in `__init__`"
    case .process: "return from the handler, or raise an exception for what must not happen"
    case .interposition: "use ordinary `import` statements"
    case .concurrency, .environment: kind.cure
    }
  }
}
