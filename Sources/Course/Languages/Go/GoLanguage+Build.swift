import Foundation
import LabKit
import Platform

extension GoLanguage {
  func build(_ job: BuildJob) throws -> BuiltProgram {
    let suite = job.suite
    let sources = try job.sourceDigests().keys.filter {
      $0.hasSuffix(layout.sourceSuffix)
        && (layout.isProvided($0, in: suite) || layout.isStudentSource($0, of: suite))
    }
    for path in layout.moduleFolders(of: suite) where !sources.contains(where: { $0.hasPrefix(path) }) {
      let missing: Text =
        "\(path) is missing. Type `lab start \(suite.week)`: it adds what is missing and leaves your files as they are"
      throw BuildFailure(errors: [missing], logFile: nil)
    }
    let products = "\(job.place)/\(BuildJob.products(of: suite, job.configuration))"
    let output = try run(
      [buildTool(in: products, job), "\(job.place)/\(suite.week)", products + "/executable"]
        + sources.sorted(),
      products: products, job)
    guard let json = output.split(separator: "\n").last,
      let findings = try? JSONDecoder().decode([Finding].self, from: Data(json.utf8))
    else { throw Self.toolFailure(output) }
    guard findings.isEmpty else {
      var failure = BuildFailure(errors: findings.map { $0.text(in: layout, of: suite) })
      // The language is that of the oldest release everywhere, but the standard library grows.
      if findings.contains(where: { $0.kind == "compiler" }) { failure.versionNeeds = [] }
      throw failure
    }
    return try finishProgram(Data(contentsOf: job.products.appendingPathComponent("executable")), of: job)
  }

  /// The path of `labbuild`. It reads the compiler's own files, so each installation builds its own.
  private func buildTool(in products: String, _ job: BuildJob) throws -> String {
    let digest = try Mixing.combine(Self.sourcesDigest.get(), stableHash(tools().identity))
    let name = "labbuild-" + String(digest, radix: 16)
    if !FileManager.default.fileExists(atPath: job.products.appendingPathComponent(name).path) {
      _ = try run(["go", "build", "-o", "\(products)/\(name)", "./cmd/labbuild"], products: products, job)
    }
    return "\(products)/\(name)"
  }

  /// Runs a command in the library's folder. A confined one has no home, so its cache is among the products.
  private func run(_ words: [String], products: String, _ job: BuildJob) throws -> String {
    let path = "PATH=\(try tools().root.path)/bin:/usr/bin:/bin"
    let folders = job.isConfined ? ["GOCACHE=\(products)/cache", "GOPATH=\(products)/path"] : []
    let result = try job.run(
      ["/usr/bin/env", "-C", job.place + "/.lab/go", path] + GoToolchain.settings + folders + words)
    guard result.succeeded else { throw Self.toolFailure(result.output) }
    return result.output
  }

  private static func toolFailure(_ output: String) -> LabError {
    LabError(translatable: "Go could not check the sources: \(String(output.suffix(600)))")
  }
}

/// An error that `labbuild` found.
private struct Finding: Decodable {
  let path: String
  let line: Int
  /// "compiler", "import", "gob" or a `ForbiddenKind`.
  let kind: String
  let subject: String

  func text(in layout: SourceLayout, of suite: any WeekPackage) -> Text {
    let start = Text(verbatim: "\(path):\(line): ")
    if let forbidden = ForbiddenKind(rawValue: kind) {
      return start
        + "a node may not use `\(subject)`: \(forbidden.reason). Instead: \(Self.cure(for: forbidden))."
    }
    let text: Text =
      switch kind {
      case "import":
        "cannot import `\(subject)`. A node may use labkit, the contract, packages in \(layout.moduleFolders(of: suite)[0]), and the parts of the standard library that `lab read node-api` lists."
      case "gob":
        "a node may not use `\(subject)`, which writes maps in a random order. Instead: use `labkit.Encode` and `labkit.Decode`."
      default: Text(verbatim: subject)
      }
    return start + text
  }

  private static func cure(for kind: ForbiddenKind) -> Text {
    switch kind {
    case .randomness: "use `ctx.RandInt(low, high)`"
    case .hashing: "use `hash/fnv`"
    case .clock: "read `ctx.Uptime()`, and wait with `ctx.SetTimer(name, after)`"
    case .file: "use `ctx.Persist(key, value)`, and read `disk` in `Start`"
    case .network: "use `ctx.Send(message, to)`"
    case .sharedState: "keep the value in a field of the node"
    case .process: "return from the handler, or panic for what must not happen"
    case .interposition: "write ordinary Go, without unsafe, syscall, cgo or reflection"
    case .concurrency, .environment: kind.cure
    }
  }
}
