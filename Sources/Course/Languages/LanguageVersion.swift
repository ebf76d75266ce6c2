import Localization

/// A release of a programming language, such as 3.11. Patch releases do not change the language.
public struct LanguageVersion: Sendable, Hashable, Comparable, CustomStringConvertible {
  private let major: Int
  private let minor: Int

  init(_ major: Int, _ minor: Int) {
    self.major = major
    self.minor = minor
  }

  /// The first version number in a text, such as "Python 3.11.7".
  public init?(in text: String) {
    let numbers = text.prefix(200).drop { !$0.isNumber }.prefix { $0.isNumber || $0 == "." }.split(
      separator: ".")
    guard numbers.count > 1, let major = Int(numbers[0]), let minor = Int(numbers[1]) else { return nil }
    self.init(major, minor)
  }

  /// "3.11"
  public var description: String { "\(major).\(minor)" }

  /// Orders releases by age.
  public static func < (left: Self, right: Self) -> Bool {
    (left.major, left.minor) < (right.major, right.minor)
  }
}

/// A place in the code that older releases of its language cannot run.
public struct VersionNeed: Sendable, Equatable {
  /// The file's path in the week's folder.
  public let path: String
  /// Counted from 1.
  public let line: Int
  /// The first release that can run it.
  public let version: LanguageVersion
  /// What is new in that release.
  public let feature: Text

  /// The place, the feature and the release, as a sentence without a full stop.
  public func text(in language: any ProgrammingLanguage) -> Text {
    "\(path):\(line): \(feature) needs \(language.name) \(version.description)"
  }
}
