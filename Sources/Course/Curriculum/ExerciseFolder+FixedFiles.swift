import Foundation
import Languages
import Platform

/// The fixed files of a starter stay the course's: the contract, the library and the entry point.
extension ExerciseFolder {
  /// The fixed files in a language, by their paths in a student's folder.
  package func fixedFiles(in language: any ProgrammingLanguage) -> [String: Data] {
    let folder = language.layout.folder(ofModule: module)
    let named = ([language.layout.contractFile] + library).map { folder + $0 }
    return starters[language.id, default: [:]].filter { named.contains($0.key) || !$0.key.hasPrefix(folder) }
  }

  /// Changes with the fixed files of any language.
  package var fixedFilesDigest: String { Self.digest(of: fixedTexts) }

  /// The same in the instructor's folder and in a student's copy, unless that copy tests something else.
  package var publicDigest: String {
    Self.digest(of: checkFiles.filter { !Self.isPrivate($0.key) }.merging(fixedTexts) { $1 })
  }

  private var fixedTexts: [String: String] {
    ProgrammingLanguages.all.reduce(into: [:]) { texts, language in
      texts.merge(fixedFiles(in: language).mapValues { $0.codeLines.joined(separator: "\n") }) { $1 }
    }
  }
}

extension Data {
  /// A file's lines without what editors change by themselves: a byte order mark, line ends, trailing spaces and blank lines.
  package var codeLines: [Substring] {
    let text = String(decoding: self, as: UTF8.self).trimmingPrefix("\u{FEFF}")
    return text.split(whereSeparator: \.isNewline).compactMap { line in
      line.lastIndex { !$0.isWhitespace }.map { line[...$0] }
    }
  }
}
