import ArgumentParser
import Foundation
import Stories
import TerminalOutput

/// What `lab serve` starts for the diagram of a shared question.
struct DrawSharedCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "draw-shared", abstract: "Print the diagram of a run that a participant has shared.",
    shouldDisplay: false)

  @Argument(help: "The diagram's data, as JSON.") var file: String
  @Argument(help: "The language of the page.") var language: String

  func run() throws {
    Language.select(language)
    try Screen.write(SpaceTimeDiagram.html(json: Data(contentsOf: URL(fileURLWithPath: file))), to: .output)
  }
}
