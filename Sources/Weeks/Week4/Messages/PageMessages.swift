import LabKit
import Localization

// Translatable versions of LabKit's descriptions of pages.

extension PageRequest {
  var message: Text { "page of \(user)" }
}

extension Section {
  var message: Text {
    switch self {
    case .fresh(let text): "\"\(text)\""
    case .kept(let text): "\"\(text)\" (cached)"
    case .missing: "nothing"
    }
  }
}

extension Page {
  var message: Text {
    PagePart.allCases.map { part -> Text in "\(part): \(self[part].message)" }.joined(by: ", ")
  }
}

extension InstanceMood {
  var message: Text {
    let what: Text =
      switch outcome {
      case .answers: "answer"
      case .fails: "fail"
      case .isSilent: "do not reply"
      case .damages: "send corrupted replies"
      }
    let delay: Text = "delay \(takesMilliseconds.lowerBound) to \(takesMilliseconds.upperBound) ms"
    guard lagPermille > 0 else { return "\(what), \(delay)" }
    return "\(what), \(delay); \(lagPermille) in 1000 take \(lagMilliseconds) ms"
  }
}

extension ServedPiece {
  var message: Text { "serves \"\(text)\"" }
}
