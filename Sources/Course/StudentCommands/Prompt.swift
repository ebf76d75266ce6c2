import Foundation
import Platform
import TerminalOutput

/// Questions to the person at the terminal.
package enum Prompt {
  /// Whether someone can see a question and answer it.
  package static var isAvailable: Bool {
    Terminal.isTerminal(0) && Screen.isTerminal(.output) && Screen.isTerminal(.error)
  }

  /// Asks for yes or no. Enter means yes.
  package static func confirms(_ question: Text) -> Bool {
    // With a Korean keyboard layout, the key for y gives ㅛ.
    ["", "y", "yes", "ㅛ", "예", "네"].contains(line(after: question.localized + " [Y/n] ")?.lowercased())
  }

  /// The next line without the spaces around it; nil after Ctrl-D.
  static func line(after prompt: String) -> String? {
    try? Screen.write(prompt, to: .error)
    let line = readLine()
    if line == nil { Screen.note("") }
    return line?.trimmingCharacters(in: .whitespacesAndNewlines)
  }
}
