import Foundation
import Platform

/// The Go installation that builds students' nodes.
enum GoToolchain {
  private static let variable: String = "LAB_GO"
  /// No setting of the user's may change what is built, or make Go use the network.
  static let settings: [String] = [
    "GOENV=off", "GOFLAGS=-buildvcs=false", "GOTOOLCHAIN=local", "GOPROXY=off", "GOWORK=off",
    "GO111MODULE=on",
    "CGO_ENABLED=0", "GOOS=", "GOARCH=", "GOROOT=", "GOEXPERIMENT=",
  ]

  /// The one that `LAB_GO` names, or else the first that is new enough.
  static func current() throws -> LanguageTools { try found.get() }

  private static let found: Result<LanguageTools, any Error> = Result {
    let oldest = GoLanguage().minVersion
    if let named = ProcessInfo.processInfo.environment[variable], !named.isEmpty {
      guard let tools = tools(of: named, notOlderThan: oldest) else {
        throw LabError(
          doctorFinding: "\(variable) is \(named), which is not Go \(oldest.description) or newer")
      }
      return tools
    }
    for command in ["go", "/usr/local/go/bin/go"] {
      if let tools = tools(of: command, notOlderThan: oldest) { return tools }
    }
    throw LabError(
      doctorFinding:
        "there is no Go \(oldest.description) or newer. Install it, or set \(variable) to the path of its go")
  }

  private static func tools(of command: String, notOlderThan oldest: LanguageVersion) -> LanguageTools? {
    let answer = try? Tool.output(
      of: ["/usr/bin/env", "-C", "/"] + settings + [command, "env", "GOVERSION", "GOROOT"])
    guard let lines = answer?.split(separator: "\n"), lines.count == 2 else { return nil }
    let tools = LanguageTools(
      version: "Go " + lines[0].drop { !$0.isNumber },
      root: URL(fileURLWithPath: String(lines[1])).resolvingSymlinksInPath())
    return tools.release.map { $0 >= oldest } == true ? tools : nil
  }
}
